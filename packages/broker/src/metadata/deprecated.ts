/** A former command kind, which `@chronik/broker/testing` exposes. */
import type { MetadataCommand, SetDesiredRole } from "./command.ts";

/** @deprecated Use the kind `setDesiredRole`. */
export type DeprecatedCommand = Omit<SetDesiredRole, "kind"> & { readonly kind: "seatNode" };

export function withCurrentKind(command: MetadataCommand | DeprecatedCommand): MetadataCommand {
  return command.kind === "seatNode" ? { ...command, kind: "setDesiredRole" } : command;
}
