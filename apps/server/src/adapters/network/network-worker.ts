// A network thread. It serves the sockets that the event loop hands over, and reads segments for fetches.

import { readSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";
import { kafkaBatchFraming, type Logger } from "@chronik/broker";
import { nodeClock } from "@chronik/common";
import { ClientHandshakes, type PortableRules, parseRules } from "@chronik/security";
import type { VerifiedRead } from "@chronik/wal";
import { verifyRead } from "@chronik/wal/internal";
import { nodeBufferPool } from "@chronik/wal/internal/node";
import { collectGarbagePeriodically, collectingGarbage } from "../garbage.ts";
import { ignore, LocalSocket, type ServedConnection } from "./client-socket.ts";
import { FramingContext } from "./framing-context.ts";
import { FramingSession } from "./framing-session.ts";
import type { Command, ReadCommand, Report, ThreadLimits } from "./messages.ts";
import { Outbox } from "./outbox.ts";
import { reuseBuffer } from "./reuse-buffer.ts";

const limits: ThreadLimits = workerData;
const outbox = new Outbox<Report>(parentPort!);
const buffers = nodeBufferPool({ freeBytesMax: limits.freeBufferBytes });
const handshakes = new Map<string, ClientHandshakes>();
const sockets = new Map<number, LocalSocket>();
const sessions = new Map<number, FramingSession>();
const logger: Logger = { debug: log("debug"), info: log("info"), warn: log("warn"), error: log("error") };
const context = new FramingContext({ outbox, buffers, logger }, limits);
/** A window returns after every few megabytes of input, which is often enough to check for garbage. */
const confirmWindow = collectingGarbage((sizeBytes: number) => context.window.confirm(sizeBytes));

collectGarbagePeriodically();
parentPort!.on("message", (commands: readonly Command[]) => {
  for (const command of commands) execute(command);
});
outbox.send({ kind: "ready" });

/** A command for a socket that has closed meanwhile has no effect. */
function execute(command: Command): void {
  switch (command.kind) {
    case "rules":
      return useRules(command.listener, command.rules);
    case "socket":
      return adopt(command);
    case "secure":
      return secure(command.id);
    case "serve":
      return serve(command);
    case "destroy":
      return sockets.get(command.id)?.destroy();
    case "window":
      return confirmWindow(command.sizeBytes);
    case "buffer":
      return reuseBuffer(buffers, command.buffer);
    case "read":
      return postRead(read(command));
    case "stop":
      // In a worker, this ends only the thread, and closes its sockets.
      return process.exit();
    default:
      return sessions.get(command.id)?.execute(command);
  }
}

function useRules(listener: string, rules: PortableRules): void {
  const known = handshakes.get(listener);
  if (known === undefined) handshakes.set(listener, new ClientHandshakes(parseRules(rules)));
  else known.change(parseRules(rules));
}

function adopt({ id, listener, socket }: Command & { kind: "socket" }): void {
  // The event loop logs why it closes a connection.
  const closures = { warn: ignore };
  const shared = { listener, handshakes: handshakes.get(listener), clock: nodeClock, logger, closures };
  const local = new LocalSocket(socket, shared);
  sockets.set(id, local);
  local.onClose(() => {
    const session = sessions.get(id);
    sockets.delete(id);
    sessions.delete(id);
    // A handshake that this ends reports its result first.
    queueMicrotask(() => (session ? session.end({ kind: "closed", id }) : outbox.send({ kind: "closed", id })));
  });
}

function secure(id: number): void {
  sockets.get(id)?.secure(
    (result) => outbox.send({ kind: "secured", id, result }),
    (reason) => outbox.send({ kind: "revoked", id, reason }),
  );
}

function serve(command: Command & { kind: "serve" }): void {
  const { id } = command;
  const accept = (connection: ServedConnection): FramingSession => {
    const session = new FramingSession(command, connection, context);
    sessions.set(id, session);
    return session;
  };
  sockets.get(id)?.serve({ accept }, () => sessions.get(id)?.reportAfterRequests({ kind: "ended", id }));
}

function read({ descriptor, position, bytes }: ReadCommand): VerifiedRead | null {
  try {
    if (readSync(descriptor, bytes, 0, bytes.length, position) < bytes.length) return null;
  } catch {
    // The event loop repeats the read, and reports its error.
    return null;
  }
  return verifyRead(kafkaBatchFraming, bytes);
}

function postRead(result: VerifiedRead | null): void {
  outbox.send({ kind: "read", result }, result === null ? [] : [result.bytes.buffer]);
  outbox.flush();
}

function log(level: keyof Logger): Logger["warn"] {
  return (...args) => outbox.send({ kind: "log", level, args });
}
