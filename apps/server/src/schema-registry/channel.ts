/** A worker or a message port. */
export interface Port {
  on(event: "message", listener: (message: Message) => void): unknown;
  postMessage(message: unknown): void;
}

type Methods<Api> = { readonly [Name in keyof Api]: (...args: never[]) => unknown };

type Message =
  | { readonly id: number; readonly method: string; readonly args: never[] }
  | { readonly id: number; readonly result: unknown }
  | { readonly id: number; readonly error: { readonly message: string; readonly code: unknown } };

/** Calls methods on another thread and serves its calls. An error keeps its message and its `code`. */
export class Channel<Remote extends Methods<Remote>, Local extends Methods<Local>> {
  readonly #port: Port;
  readonly #local: Local;
  readonly #pending = new Map<number, { resolve(result: never): void; reject(error: Error): void }>();
  #nextId = 0;
  #closeReason: Error | null = null;

  constructor(port: Port, local: Local) {
    this.#port = port;
    this.#local = local;
    port.on("message", (message: Message) => void this.#receive(message));
  }

  call<Name extends keyof Remote>(
    method: Name,
    ...args: Parameters<Remote[Name]>
  ): Promise<Awaited<ReturnType<Remote[Name]>>> {
    return new Promise((resolve, reject) => {
      if (this.#closeReason !== null) throw this.#closeReason;
      const id = this.#nextId++;
      this.#port.postMessage({ id, method, args });
      this.#pending.set(id, { resolve, reject });
    });
  }

  /** Rejects all pending and future calls. */
  close(reason: Error): void {
    this.#closeReason ??= reason;
    for (const { reject } of this.#pending.values()) reject(reason);
    this.#pending.clear();
  }

  async #receive(message: Message): Promise<void> {
    const { id } = message;
    if ("method" in message) {
      try {
        this.#port.postMessage({ id, result: await this.#local[message.method as keyof Local](...message.args) });
      } catch (error) {
        const { message: text, code } = error as Error & { code?: unknown };
        this.#port.postMessage({ id, error: { message: text, code } });
      }
      return;
    }
    const caller = this.#pending.get(id);
    this.#pending.delete(id);
    if ("result" in message) caller?.resolve(message.result as never);
    else caller?.reject(Object.assign(new Error(message.error.message), { code: message.error.code }));
  }
}
