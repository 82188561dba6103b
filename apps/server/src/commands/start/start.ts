/**
 * `chronik start`: the process around a node. Loads the configuration, sets up logging and signal handling, starts the
 * node, creates the startup topics and reports readiness. Every exit path flushes the log first.
 */
import type { Logger } from "@chronik/broker";
import {
  DescriptorSink,
  nodeClock,
  nonBlocking,
  ServerError,
  type ServerErrorCode,
  systemErrorCode,
} from "@chronik/common";
import { type LoadedConfig, loadConfig } from "../../config/load.ts";
import type { NodeConfig } from "../../config/node-config.ts";
import { controlled } from "../../embedded/controls/http/controlled.ts";
import { adminUrlOf } from "../../node/admin-url.ts";
import { ChronikNode } from "../../node/chronik-node.ts";
import type { ReadyMessage } from "../../node/ready-message.ts";
import { shutdownMsMaxOf } from "../../node/shutdown.ts";
import { tuneV8 } from "../../node/v8-tuning.ts";
import { type EndOtlp, startOtlp } from "../../telemetry/otlp/start-otlp.ts";
import { configSourcesOf, type StartFlags } from "../flags.ts";
import { EXIT_FLUSH_MS_MAX, exitCodeOf, exitWithError, loggerFor } from "../process-output.ts";
import { onStopSignals, STOP_MESSAGE } from "../stop-signals.ts";
import { EXIT_CODES } from "../supervisor/exit-codes.ts";
import { BootstrapGuard } from "./bootstrap-guard.ts";
import { createStartupTopics } from "./create-topics.ts";
import { createEphemeralDir } from "./ephemeral-dir.ts";
import { watchParent } from "./parent-watch.ts";
import { startNodes } from "./start-nodes.ts";
import { hasStuckIo, killSelf, rejectIfStuck } from "./stuck-io.ts";
import { type TopicAtStart, topicsAtStart } from "./topics-at-start.ts";

/** Startup errors that may be transient, such as a full disk or a predecessor that is still shutting down. */
const TRANSIENT_ERRORS: readonly ServerErrorCode[] = ["FOLDER_NOT_USABLE", "FOLDER_IN_USE", "NODE_FAILED"];

/** Flushes the log and exits. With `isStuck`, the process kills itself, because it would wait for its disk forever. */
type Exit = (code: number, isStuck?: boolean) => never;

/** Runs one node, or several with `--nodes`, until a stop signal arrives. Then exits the process. */
export async function start(flags: StartFlags): Promise<void> {
  const loaded = load(flags);
  if (loaded.config.nodeCount > 1 && !flags.supervised) return startNodes(flags, loaded);
  tuneV8(loaded.config.memory.garbage);
  const output = new DescriptorSink({ fd: nonBlocking(flags.print === undefined ? process.stdout : process.stderr) });
  const exit: Exit = (code, isStuck = node.broker?.diskStall?.isRecovering === false) => {
    output.flush(EXIT_FLUSH_MS_MAX);
    if (isStuck) killSelf();
    process.exit(code);
  };
  const logger = loggerFor(flags, output);
  for (const warning of loaded.warnings) logger.warn(warning);
  const guard = new BootstrapGuard(loaded, flags, logger);
  const bootstrap = await guard.check().catch((error) => fail(error, flags));
  const broker = { ...loaded.config.broker, ...bootstrap, declaredTopics: loaded.topics };
  const config = onMachine({ ...loaded.config, broker }, flags);
  const onFatal = (error: Error & { readonly code?: unknown }) => {
    // Removal was requested by an operator, so it is not an error.
    if (error.code === "removed") logger.warn(`shutting down: ${error.message}`);
    else logger.error(`fatal error, shutting down: ${error.message}`, { error });
    exit(error.code === "removed" && flags.machine !== undefined ? EXIT_CODES.removed : 1);
  };
  const onPeers = (clusterId: string, peers: readonly number[]) => guard.record(clusterId, peers);
  const controls = config.testControls && controlled(config, () => node.schemaRegistry);
  const node: ChronikNode = new ChronikNode({ config, logger, logLevel: logger.level, onFatal, onPeers, ...controls });
  exitOnBugs(logger, exit);
  // Node.js writes its own warnings to standard error. A closed pipe there must not crash the node.
  process.stderr.on("error", () => {});

  let endTelemetry: EndOtlp = async () => {};
  const stopping = new AbortController();
  const stop = (why: string) => {
    if (stopping.signal.aborted) return;
    stopping.abort();
    logger.info(`stopping: ${why}`);
    const telemetryFlushed = endTelemetry();
    const stopped = node.stop().finally(() => telemetryFlushed);
    void exitAfter(Promise.race([stopped, rejectIfStuck(shutdownMsMaxOf(config))]), logger, exit);
  };
  onStopSignals({
    source: process,
    nowMs: nodeClock.monotonicMs,
    onStop: (signal) => stop(signal),
    onForce(signal) {
      // Leave killing to the supervisor. A node can get one stop request twice: from the terminal, and later from the
      // supervisor.
      if (flags.machine !== undefined) return;
      logger.error(`second ${signal}: exiting immediately; the node will recover at the next start`);
      exit(1);
    },
  });
  const onParentExit = () => stop("the parent process exited");
  if (flags.supervised && process.connected) {
    process.on("disconnect", onParentExit);
    process.on("message", (message) => message === STOP_MESSAGE && stop("requested by the parent process"));
  }
  if (flags.ephemeral) watchParent(onParentExit);

  try {
    const ports = await node.start();
    if (ports === null) return;
    const { signal } = stopping;
    await createStartupTopics(loaded.topics, { broker: node.broker!, config, logger, signal });
    if (signal.aborted) return;
    const clusterId = node.clusterId!;
    const sending = startOtlp({ environment: process.env, telemetry: node.telemetry, config, clusterId, logger });
    endTelemetry = () => sending.then((endSending) => endSending());
    const ready = { ...ports, adminUrl: adminUrlOf(config, ports.admin) };
    notifyParent({ kind: "ready", ...ready });
    if (flags.print !== undefined) {
      const line = JSON.stringify({ ...ready, dataDir: config.dataDir, pid: process.pid });
      new DescriptorSink({ fd: nonBlocking(process.stdout) }).write(`${line}\n`);
    }
  } catch (error) {
    await node.stop().catch((second) => logUncleanStop(logger, second));
    output.flush(EXIT_FLUSH_MS_MAX);
    fail(error, flags);
  }
}

/** Errors are ignored, since the parent may have exited. */
function notifyParent(message: ReadyMessage): void {
  if (process.connected) process.send?.(message, undefined, undefined, () => {});
}

interface Loaded extends LoadedConfig {
  /** Topics requested by flags and environment variables. */
  readonly topics: readonly TopicAtStart[];
}

/** Reads the configuration once: the file may be a pipe. */
function load(flags: StartFlags): Loaded {
  try {
    const topics = topicsAtStart(flags.topic ?? [], process.env);
    const data = flags.ephemeral && { data: createEphemeralDir() };
    const loaded = loadConfig(configSourcesOf({ ...flags, ...data }));
    // A journal elsewhere would outlive a temporary data directory.
    return { ...loaded, config: flags.ephemeral ? { ...loaded.config, journalDir: null } : loaded.config, topics };
  } catch (error) {
    return fail(error, flags);
  }
}

/** Applies `--machine`, which identifies the nodes that share this host. */
function onMachine(config: NodeConfig, { machine }: StartFlags): NodeConfig {
  if (machine === undefined) return { ...config, nodeCount: 1 };
  return { ...config, broker: { ...config.broker, machine: Number(machine) } };
}

async function exitAfter(stopped: Promise<void>, logger: Logger, exit: Exit): Promise<void> {
  try {
    await stopped;
    logger.info("stopped");
    exit(0, false);
  } catch (error) {
    if (systemErrorCode(error) === "backupIncomplete") {
      logger.error((error as Error).message);
      return exit(1, false);
    }
    logUncleanStop(logger, error);
    exit(1, await hasStuckIo());
  }
}

function logUncleanStop(logger: Logger, error: unknown): void {
  logger.error("shutdown was not clean; the node will recover at the next start", { error });
}

/** An uncaught error is a bug, after which the process state cannot be trusted. */
function exitOnBugs(logger: Logger, exit: Exit): void {
  const onBug = (error: unknown) => {
    logger.error("fatal internal error, shutting down", { error });
    exit(1);
  };
  process.on("uncaughtException", onBug);
  process.on("unhandledRejection", onBug);
}

/** Exits with the error's message. Prints a stack trace only for unexpected errors. */
function fail(error: unknown, { machine }: StartFlags): never {
  const isExpected = error instanceof ServerError || (error instanceof Error && "code" in error);
  const isMisconfigured = error instanceof ServerError && !TRANSIENT_ERRORS.includes(error.code);
  const exitCode = machine !== undefined && isMisconfigured ? EXIT_CODES.misconfigured : exitCodeOf(error);
  exitWithError(isExpected ? error.message : ((error as Error).stack ?? String(error)), exitCode);
}
