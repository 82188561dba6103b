/**
 * Stands in for the package `thread-stream`, in which pino runs its transports. A worker thread cannot be simulated, so
 * the transport is never loaded, and the log entries become the output of the process.
 */
import { EventEmitter } from "node:events";
import { mainGlobal } from "../sandbox/realms.ts";

export const THREAD_STREAM = /[\\/]node_modules[\\/]thread-stream[\\/]index\.js$/;

export class ThreadStream extends EventEmitter {
  ready = false;
  closed = false;

  constructor() {
    super();
    mainGlobal.process.nextTick(() => {
      this.ready = true;
      this.emit("ready");
    });
  }

  write(text: string): boolean {
    mainGlobal.process.stdout.write(text);
    return true;
  }

  flush(callback?: () => void): void {
    if (callback !== undefined) mainGlobal.process.nextTick(callback);
  }

  end(): void {
    this.closed = true;
    for (const event of ["finish", "close"]) mainGlobal.process.nextTick(() => this.emit(event));
  }

  flushSync(): void {}
  ref(): void {}
  unref(): void {}
}
