import { requireObject, requirePath } from "./input/values.ts";

/** Specifies the directory to operate on. `directory` is required unless its deprecated alias is given. */
export interface DirectoryOption {
  /** Absolute path of the directory. */
  readonly directory?: string;
  /** @deprecated Use `directory`. */
  readonly folder?: string;
}

/** Returns the directory that the options specify, under either name. `directory` takes precedence. */
export function directoryOf(options: DirectoryOption): string {
  requireObject("the options", options);
  const directory = options.directory ?? options.folder;
  if (directory === undefined) throw new TypeError('the "directory" option is missing: set it to an absolute path');
  requirePath("directory", directory);
  return directory;
}
