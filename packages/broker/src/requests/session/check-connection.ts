import {
  arrayOf,
  atLeast,
  checkBoolean,
  checkFunction,
  checkString,
  members,
  optional,
  unchecked,
} from "../../checks.ts";
import type { ClientConnection, SaslProvider } from "../../ports.ts";

const sasl = members<SaslProvider>({
  mechanisms: arrayOf(checkString),
  begin: checkFunction,
  requestBytesMax: optional(atLeast(0)),
  failureDelayMs: optional(atLeast(0)),
  sessionMsMax: optional(checkFunction),
  isUserRemoved: optional(checkFunction),
});

const checkMembers = members<ClientConnection>({
  listener: checkString,
  clientHost: checkString,
  write: checkFunction,
  principal: optional(checkString),
  isOwn: optional(checkBoolean),
  zeroCopy: optional(checkBoolean),
  sasl: optional(sasl),
  authenticated: optional(checkFunction),
  takenBytes: unchecked,
  pause: checkFunction,
  resume: checkFunction,
  close: checkFunction,
  abort: optional(checkFunction),
  halfClose: optional(checkFunction),
});

/** @throws TypeError if a member is invalid, or a SASL provider is under a name that would leave it unused. */
export function checkConnection(connection: ClientConnection): void {
  checkMembers(connection, "connection");
  if (connection.sasl !== undefined) return;
  for (const [key, { value }] of Object.entries(
    Object.getOwnPropertyDescriptors(connection) as PropertyDescriptorMap,
  )) {
    if (typeof value?.begin !== "function" || !Array.isArray(value.mechanisms)) continue;
    throw new TypeError(`connection.${key} is a SASL provider, but has no effect; rename it to sasl`);
  }
}
