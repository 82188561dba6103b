import { requireObject, requirePath } from "./input/values.ts";

/** Specifies the directory to operate on. */
export interface DirectoryOption {
  /** Absolute path of the directory. */
  readonly directory: string;
}

/** Checks and returns the directory that the options specify. */
export function directoryOf(options: DirectoryOption): string {
  requireObject("the options", options);
  const { directory } = options;
  if (directory === undefined) throw new TypeError('the "directory" option is missing: set it to an absolute path');
  requirePath("directory", directory);
  return directory;
}
