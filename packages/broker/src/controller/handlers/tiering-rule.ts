import { errorCodes } from "@chronik/kafka-protocol";
import { type CommandResult, REMOTE_STORAGE } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";

/** Rejects a request for tiered storage on a node that has none. Its disk would fill up unexpectedly. */
export function checkRemoteStorage(
  { hasBackup }: Services,
  configs: readonly { readonly name: string; readonly value: string | null }[],
): CommandResult | null {
  const isWanted = configs.some(({ name, value }) => name === REMOTE_STORAGE && value?.trim().toLowerCase() === "true");
  if (!isWanted || hasBackup === true) return null;
  const message = `${REMOTE_STORAGE}=true requires remote storage; set remote.storage.url on every node`;
  return { error: errorCodes.INVALID_CONFIG, message };
}
