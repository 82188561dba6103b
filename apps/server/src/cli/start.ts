import { BrokerNode, type BrokerNodeInit, type Logger } from "@chronik/broker";
import { DescriptorSink, nonBlocking } from "../adapters/descriptor-sink.ts";
import { createLogger } from "../adapters/logging.ts";
import { nodeClock } from "../adapters/node-clock.ts";
import { EXIT_CODES } from "../cluster/exit-codes.ts";
import { type LoadedConfig, loadConfig } from "../config/load.ts";
import type { NodeConfig } from "../config/node-config.ts";
import { controlled } from "../embedded/controls/http/controlled.ts";
import { ServerError, type ServerErrorCode } from "../error.ts";
import type { Broker } from "../node/broker.ts";
import { ChronikNode } from "../node/chronik-node.ts";
import { collectLess } from "../node/collect-less.ts";
import type { ReadyMessage } from "../node/ready-message.ts";
import { type EndOtlp, startOtlp } from "../telemetry/otlp/start-otlp.ts";
import { configSourcesOf, type StartFlags } from "./flags.ts";
import { endWith, LAST_WORDS_MS_MAX } from "./last-words.ts";
import { startNodes } from "./start-nodes.ts";
import { makeEphemeralFolder } from "./start-options/ephemeral-folder.ts";
import { askingOf, makeTopics } from "./start-options/make-topics.ts";
import { untilRegistered } from "./start-options/neighbours.ts";
import { watchParent } from "./start-options/parent-watch.ts";
import { readyLine } from "./start-options/ready-line.ts";
import { type TopicAtStart, topicsAtStart } from "./start-options/topics-at-start.ts";
import { onStopSignals } from "./stop-signals.ts";

const ORDINARY = { createBroker: (init: BrokerNodeInit) => new BrokerNode(init) };

/** What keeps a node from starting, and need not last: a full disk, or the process before that still stops. */
const MAY_PASS: readonly ServerErrorCode[] = ["FOLDER_NOT_USABLE", "FOLDER_IN_USE", "NODE_FAILED"];

/** Ends the process once its log is written. */
type Exit = (code: number) => never;

/** `chronik start`: runs one node until it is told to stop, or several. Ends the process. */
export async function start(flags: StartFlags): Promise<void> {
  const loaded = load(flags);
  if (loaded.config.nodeCount > 1 && !flags.supervised) return startNodes(flags, loaded);
  collectLess();
  const output = new DescriptorSink({ fd: nonBlocking(flags.print === undefined ? process.stdout : process.stderr) });
  const exit: Exit = (code) => {
    output.flush(LAST_WORDS_MS_MAX);
    process.exit(code);
  };
  const logger = createLogger({ format: flags.logFormat, level: flags.logLevel, sink: output });
  output.onLeftOut = (leftOut) => logger.warn("log lines were left out, since nobody read them in time", { leftOut });
  const { node, config, topics, broker } = configure(flags, loaded, { logger, exit });
  endOnBugs(logger, exit);
  // Warnings of Node.js itself go there, and nobody may read them any more: no reason to end.
  process.stderr.on("error", () => {});

  let endTelemetry: EndOtlp = async () => {};
  const stopping = new AbortController();
  const stop = (why: string) => {
    if (stopping.signal.aborted) return;
    stopping.abort();
    logger.info(`stopping: ${why}`);
    const told = endTelemetry();
    void end({ stop: () => node.stop().finally(() => told) }, logger, exit);
  };
  onStopSignals({
    source: process,
    nowMs: nodeClock.monotonicMs,
    onStop: (signal) => stop(signal),
    onForce(signal) {
      // Whoever runs several nodes kills them: it signals them one after the other, and a terminal all at once.
      if (flags.machine !== undefined) return;
      logger.error(`${signal} again: ending at once; the next start recovers`);
      exit(1);
    },
  });
  const onParentGone = () => stop("the parent process is gone");
  if (flags.supervised && process.connected) process.on("disconnect", onParentGone);
  if (flags.ephemeral) watchParent(onParentGone);

  try {
    const ports = await node.start();
    if (ports === null) return;
    const isAlone = config.voters.size === 1;
    const { signal } = stopping;
    if (topics.length > 0) await untilRegistered(neighboursOf(config), { broker, signal });
    await makeTopics({
      topics,
      ask: askingOf(broker, config.clientListeners[0]!.name, signal),
      isAlone,
      logger,
      signal,
    });
    if (signal.aborted) return;
    const sending = startOtlp({ environment: process.env, telemetry: node.telemetry, config, logger });
    endTelemetry = () => sending.then((endSending) => endSending());
    tellParent({ kind: "ready", ...ports });
    if (flags.print !== undefined) {
      new DescriptorSink({ fd: nonBlocking(process.stdout) }).write(readyLine(ports, config, process.pid));
    }
  } catch (error) {
    await node.stop().catch(() => {});
    fail(error, flags);
  }
}

/** A parent that is gone, or goes away meanwhile, need not know. */
function tellParent(message: ReadyMessage): void {
  if (process.connected) process.send?.(message, undefined, undefined, () => {});
}

interface Loaded extends LoadedConfig {
  /** That flags and variables ask for. */
  readonly topics: readonly TopicAtStart[];
}

/** Reads the configuration once: the file may be a pipe. */
function load(flags: StartFlags): Loaded {
  try {
    const topics = topicsAtStart(flags.topic ?? [], process.env);
    const data = flags.ephemeral && { data: makeEphemeralFolder() };
    return { ...loadConfig(configSourcesOf({ ...flags, ...data })), topics };
  } catch (error) {
    return fail(error, flags);
  }
}

interface Configured {
  readonly node: ChronikNode;
  readonly config: NodeConfig;
  readonly topics: readonly TopicAtStart[];
  /** Of the node, as it is now. */
  readonly broker: () => Broker;
}

function configure(flags: StartFlags, loaded: Loaded, { logger, exit }: { logger: Logger; exit: Exit }): Configured {
  try {
    const { warnings } = loaded;
    const config = onMachine(loaded.config, flags);
    // Of several nodes, the last one makes them.
    const topics = config.nodeId === neighboursOf(config).at(-1) ? loaded.topics : [];
    for (const warning of warnings) logger.warn(warning);
    const onFatal = (error: Error & { readonly code?: unknown }) => {
      // Somebody has asked for it, and there is nothing to look into.
      if (error.code === "removed") logger.warn(`this node stops: ${error.message}`);
      else logger.error(`this node cannot go on: ${error.message}`, { error });
      exit(error.code === "removed" && flags.machine !== undefined ? EXIT_CODES.removed : 1);
    };
    const { createBroker, ...more } = config.testControls ? controlled(config) : ORDINARY;
    let broker: Broker;
    const keepBroker = (init: BrokerNodeInit) => {
      broker = createBroker(init);
      return broker;
    };
    const node = new ChronikNode({ config, logger, createBroker: keepBroker, ...more, onFatal });
    return { node, config, topics, broker: () => broker };
  } catch (error) {
    return fail(error, flags);
  }
}

/** A node that shares its machine says with which others. */
function onMachine(config: NodeConfig, { machine }: StartFlags): NodeConfig {
  if (machine === undefined) return { ...config, nodeCount: 1 };
  return { ...config, broker: { ...config.broker, machine: Number(machine) } };
}

/** The nodes of this one's machine, itself included. */
function neighboursOf({ nodeId, nodeCount, broker: { machine = nodeId } }: NodeConfig): number[] {
  return Array.from({ length: nodeCount }, (_, index) => machine + index);
}

async function end(node: Pick<ChronikNode, "stop">, logger: Logger, exit: Exit): Promise<void> {
  try {
    await node.stop();
    logger.info("stopped");
    exit(0);
  } catch (error) {
    logger.error("stopped, but not cleanly; the next start recovers", { error });
    exit(1);
  }
}

/** What nobody caught is a bug, after which the state of this process is not to be trusted. */
function endOnBugs(logger: Logger, exit: Exit): void {
  const onBug = (error: unknown) => {
    logger.error("this node cannot go on: it has met a bug", { error });
    exit(1);
  };
  process.on("uncaughtException", onBug);
  process.on("unhandledRejection", onBug);
}

/** One clear sentence for each thing that is wrong; where it came from only if it was not foreseen. */
function fail(error: unknown, { machine }: StartFlags): never {
  const isForeseen = error instanceof ServerError || (error instanceof Error && "code" in error);
  const isMisconfigured = error instanceof ServerError && !MAY_PASS.includes(error.code);
  const exitCode = machine !== undefined && isMisconfigured ? EXIT_CODES.misconfigured : 1;
  endWith(isForeseen ? error.message : ((error as Error).stack ?? String(error)), exitCode);
}
