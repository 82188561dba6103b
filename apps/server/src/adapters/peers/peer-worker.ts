// A peer thread. It dials other nodes or accepts their connections, does the TLS, and verifies replicated batches.

import type { Socket } from "node:net";
import { parentPort, workerData } from "node:worker_threads";
import { secureOptionsOf } from "@chronik/security";
import { type ByteStream, nodeSockets, secureSockets } from "@chronik/transport-tcp";
import { NodeStream, secureAcceptor } from "@chronik/transport-tcp/internal";
import { nodeBufferPool } from "@chronik/wal/internal/node";
import { collectGarbagePeriodically, collectingGarbage } from "../garbage.ts";
import { Outbox } from "../network/outbox.ts";
import { ReadWindow, WINDOW_BYTES_MAX } from "../network/read-window.ts";
import { reuseBuffer } from "../network/reuse-buffer.ts";
import type { PeerCommand, PeerReport, PeerThreadData } from "./messages.ts";
import { type RelayContext, RelayedStream } from "./relayed-stream.ts";

let { credentials, freeBufferBytes }: PeerThreadData = workerData;
const secure = credentials && secureOptionsOf(() => credentials!);
const sockets = secure === null ? nodeSockets : secureSockets(secure);
const acceptor = secure && secureAcceptor(secure, reportAccepted);
const outbox = new Outbox<PeerReport>(parentPort!);
const streams = new Map<number, RelayedStream>();
const context: RelayContext = {
  outbox,
  buffers: nodeBufferPool({ freeBytesMax: freeBufferBytes }),
  window: new ReadWindow(() => {
    outbox.send({ kind: "mark" });
    outbox.flush();
  }),
  onClosed: (id) => {
    streams.delete(id);
    exitIfFinished();
  },
};
const confirmWindow = collectingGarbage((sizeBytes: number) => context.window.confirm(sizeBytes));
let lastAcceptedId = 0;
let isFinishing = false;

collectGarbagePeriodically();
parentPort!.on("message", (commands: readonly PeerCommand[]) => {
  for (const command of commands) execute(command);
});

/** A command for a stream that has closed meanwhile has no effect. */
function execute(command: PeerCommand): void {
  switch (command.kind) {
    case "credentials":
      ({ credentials } = command);
      return;
    case "dial":
      return relay(command.id, sockets.connect(command.address));
    case "accept":
      return accept(command.socket);
    case "window":
      return confirmWindow(WINDOW_BYTES_MAX);
    case "buffer":
      return reuseBuffer(context.buffers, command.buffer);
    case "finish":
      isFinishing = true;
      acceptor?.close();
      return exitIfFinished();
    default:
      return streams.get(command.id)?.execute(command);
  }
}

function accept(socket: Socket): void {
  if (acceptor === null) reportAccepted(new NodeStream(socket));
  else acceptor.accept(socket);
}

function reportAccepted(stream: ByteStream): void {
  const id = --lastAcceptedId;
  outbox.send({ kind: "accepted", id, remoteHost: stream.remoteHost, remotePort: stream.remotePort });
  relay(id, stream);
}

function relay(id: number, stream: ByteStream): void {
  streams.set(id, new RelayedStream(id, stream, context));
}

function exitIfFinished(): void {
  if (!isFinishing || streams.size > 0) return;
  outbox.flush();
  // In a worker, this ends only the thread.
  process.exit();
}
