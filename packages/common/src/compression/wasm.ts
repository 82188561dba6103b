/** Missing from the type definitions of Node.js. */
declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: object) => { readonly exports: unknown };
};

export interface WasmMemory {
  /** Becomes empty when the memory grows. The memory never shrinks, and is released only with its instance. */
  readonly buffer: ArrayBuffer;
  grow(pages: number): void;
}

const compiled = new Map<() => string, object>();

/** Returns the exports of a new instance. Compiles the module once per thread. */
export function instantiateWasm(base64: () => string, imports: object = {}): unknown {
  const module = compiled.get(base64) ?? new WebAssembly.Module(Buffer.from(base64(), "base64"));
  compiled.set(base64, module);
  return new WebAssembly.Instance(module, imports).exports;
}

/** The message may be sent to a producer, so the original error, which can name local paths, is only its cause. */
export function wasmUnavailable(codec: string, cause: unknown): Error {
  const advice =
    (cause as NodeJS.ErrnoException).code === "MODULE_NOT_FOUND"
      ? "its package is missing; if the program is bundled, keep Chronik external"
      : "run Node.js without --jitless, and with --disable-wasm-trap-handler if virtual memory is limited";
  return new Error(`cannot start the WebAssembly decoder for ${codec}: ${advice}`, { cause });
}
