/**
 * Connects the sockets of simulated processes to the simulated network. A socket remains a real `net.Socket`, but never
 * gets an operating system handle: its stream methods are replaced when it connects.
 */
import { AsyncResource } from "node:async_hooks";
import net from "node:net";
import type { ByteStream, PeerAddress } from "@chronik/transport-tcp";
import { intercept } from "./intercept.ts";
import type { Handle, VirtualProcess } from "./virtual-process.ts";

type Done = (error?: Error | null) => void;

/** The private members of `net.Socket` that are used here. */
type Socket = net.Socket & {
  connecting: boolean;
  /** Restarts the idle timeout. */
  _unrefTimer(): void;
};

const USE_BROKERS =
  "Only the simulated cluster is reachable. Pass the process's `brokers` to the Kafka client, use `store` in place " +
  "of a database, and replace other services with functions.";

export function installSockets(): void {
  intercept(net.Socket.prototype, "connect", ({ process, self, args }) => {
    // `net.connect` passes its normalized arguments as one array.
    const list: unknown[] = Array.isArray(args[0]) ? args[0] : args;
    const address = addressOf(list);
    if (typeof address === "string") throw process.escape(`connected to the socket ${address}`, USE_BROKERS);
    if (self.encrypted) {
      throw process.escape(
        `opened a TLS connection to ${address.host}:${address.port}`,
        "The simulated cluster has no TLS or SASL. Leave them out of the client's options in the simulation.",
      );
    }
    const onConnect = list.at(-1);
    if (typeof onConnect === "function") self.once("connect", onConnect);
    const stream = process.isDead ? null : process.environment.connect(address);
    if (stream === null) throw process.escape(`connected to ${address.host}:${address.port}`, USE_BROKERS);
    attachSocket(process, self, stream, address);
    return self;
  });
}

/** Returns a path for an IPC connection. */
function addressOf([first, second]: readonly unknown[]): PeerAddress | string {
  if (typeof first === "object" && first !== null) {
    const { path, host, port } = first as { path?: string | null; host?: string; port?: number | string };
    return path || { host: host || "localhost", port: Number(port) };
  }
  if (Number.isNaN(Number(first))) return String(first);
  return { host: typeof second === "string" ? second : "localhost", port: Number(first) };
}

/** Makes a socket read from and write to a simulated stream that is still connecting. */
export function attachSocket(process: VirtualProcess, socket: Socket, stream: ByteStream, remote: PeerAddress): void {
  const scope = new AsyncResource("SimulatedSocket");
  const handle: { isActive: boolean } & Handle = { isActive: true };
  const setActive = (isActive: boolean) => {
    handle.isActive = isActive;
    return socket;
  };
  const post = (callback: () => void) =>
    process.post(() => {
      if (socket.destroyed) return;
      socket._unrefTimer();
      scope.runInAsyncScope(callback);
    });
  const destroy = socket._destroy;

  process.handles.add(handle);
  Object.assign(socket, {
    connecting: true,
    ref: () => setActive(true),
    unref: () => setActive(false),
    _getpeername: () => ({ address: remote.host, port: remote.port, family: "IPv4" }),
    _read: () => {},
    _writev: null,
    _write(chunk: string | Uint8Array, encoding: BufferEncoding, done: Done) {
      socket._unrefTimer();
      // The network keeps the bytes, and the caller may reuse its buffer.
      const bytes = typeof chunk === "string" ? Buffer.from(chunk, encoding) : Buffer.from(chunk);
      if (!process.isDead && bytes.length > 0) stream.write([bytes], () => {});
      done();
    },
    _final(done: Done) {
      if (!process.isDead) stream.end();
      done();
    },
    _destroy(error: Error | null, done: Done) {
      if (!process.isDead) stream.destroy();
      process.handles.delete(handle);
      destroy.call(socket, error, done);
    },
  });
  stream.attach({
    connected: () =>
      post(() => {
        socket.connecting = false;
        socket.emit("connect");
        socket.emit("ready");
      }),
    data: (bytes) => post(() => socket.push(Buffer.from(bytes))),
    ended: () =>
      post(() => {
        socket.push(null);
        socket.read(0);
      }),
    failed: (error) => post(() => socket.destroy(error)),
    closed: () => {},
  });
}
