import { ServerError } from "@chronik/common";

/** @param reason Must not include a value that may be secret. */
export function invalidSetting(setting: string, reason: string, cause?: unknown): ServerError {
  return new ServerError("INVALID_CONFIGURATION", `${setting}: ${reason}`, { cause });
}
