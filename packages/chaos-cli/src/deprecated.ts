// Released names that keep working.

/** Options that use the former name of `directory`. */
export type WithFolder<Options> = Omit<Options, "directory"> & {
  /** @deprecated Use `directory`. */
  readonly folder: string;
};

/** Maps the deprecated option `folder` to `directory`. */
export function withDirectory<Options extends { readonly directory: string }>(
  options: Options | WithFolder<Options>,
): Options {
  const { directory, folder } = options as { directory?: string; folder?: string };
  return { ...options, directory: directory ?? folder } as Options;
}
