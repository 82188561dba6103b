/**
 * Reads a socket into the buffer of the frame that is arriving. Node.js otherwise allocates 64 KiB for each read, which are then copied there.
 *
 * Its option `onread` does that, but only for sockets that are dialled. For accepted ones this sets what the option would have set, which is no public
 * interface: where it is not found, or the socket encrypts, the bytes come as `data` events.
 */
import type { Socket } from "node:net";

/** Who takes the bytes of a socket. */
export interface Receiver {
  /** Bytes as they came; at least one. Nobody writes to them again. */
  data(bytes: Uint8Array): void;
  /** Where the bytes that come next belong, if that is known: `data` may then get a view of its start. Asked after each `data`. */
  receiveBuffer(): Uint8Array | null;
}

/** Less is not worth a read of its own: it comes with what follows, and is copied. */
const READ_BYTES_MIN = 16 * 1024;
/** Node.js reads a socket up to 32 times before it is the turn of the next one. */
const READ_BYTES_MAX = 256 * 1024;

/** For all sockets: what is read into it is copied out before anything else is read. */
let scratch: Buffer | undefined;

/** What Node.js keeps of the option `onread`. */
interface ReadHooks {
  readonly buffer: symbol;
  readonly nextBuffer: symbol;
  readonly callback: symbol;
  readonly handle: { useUserBuffer(buffer: Uint8Array): void };
}

/** Hands on all that arrives on a socket. One that never brings a large frame is read as any other. */
export function receive(socket: Socket, receiver: Receiver): void {
  let mayChange = !("encrypted" in socket);
  socket.on("data", (bytes: Buffer) => {
    receiver.data(bytes);
    // What the stream has buffered comes first.
    if (!mayChange || socket.readableLength > 0) return;
    const target = targetOf(receiver);
    if (target === null) return;
    mayChange = false;
    const hooks = readHooksOf(socket);
    if (hooks !== null) readInto(target, { socket, hooks, receiver });
  });
}

function targetOf(receiver: Receiver): Uint8Array | null {
  const buffer = receiver.receiveBuffer();
  return buffer === null || buffer.length < READ_BYTES_MIN ? null : buffer.subarray(0, READ_BYTES_MAX);
}

function readInto(
  first: Uint8Array,
  { socket, hooks, receiver }: { socket: Socket; hooks: ReadHooks; receiver: Receiver },
): void {
  scratch ??= Buffer.allocUnsafeSlow(64 * 1024);
  const shared = scratch;
  const callback = (byteCount: number, buffer: Uint8Array): boolean => {
    const bytes = buffer.subarray(0, byteCount);
    receiver.data(buffer === shared ? copyOf(bytes) : bytes);
    // A stream that is paused begins to read again where it had planned to before: this stops it.
    return !socket.isPaused();
  };
  Object.assign(socket, {
    [hooks.buffer]: first,
    [hooks.nextBuffer]: () => targetOf(receiver) ?? shared,
    [hooks.callback]: callback,
  });
  hooks.handle.useUserBuffer(first);
}

function copyOf(bytes: Uint8Array): Uint8Array {
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  copy.set(bytes);
  return copy;
}

function readHooksOf(socket: Socket): ReadHooks | null {
  const symbols = Object.getOwnPropertySymbols(socket);
  const [buffer, nextBuffer, callback] = ["kBuffer", "kBufferGen", "kBufferCb"].map((name) =>
    symbols.find(({ description }) => description === name),
  );
  const { _handle: handle } = socket as { _handle?: ReadHooks["handle"] | null };
  if (!buffer || !nextBuffer || !callback || typeof handle?.useUserBuffer !== "function") return null;
  return { buffer, nextBuffer, callback, handle };
}
