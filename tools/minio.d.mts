export interface Minio {
  /** The value for `remote.storage.url`. */
  readonly url: string;
  readonly endpoint: string;
  readonly environment: Readonly<Record<string, string>>;
  stop(): Promise<void>;
}

export const NO_MINIO: string;
export function hasMinio(): boolean;
export function startMinio(directory: string, options?: { readonly niceness?: number }): Promise<Minio>;
