import { ensureSecretFile } from "../../data-dir/secret-files.ts";

/**
 * Returns the `name=value` overrides with which all nodes of one command use the generated secret in this file.
 *
 * @throws ServerError if the file cannot be read or written.
 */
export function sharedSecretOverrides(path: string): string[] {
  ensureSecretFile(path);
  // The nodes start together, so none of them runs without the secret.
  return [`chronik.cluster.secret.file=${path}`, "chronik.cluster.plaintext=false"];
}
