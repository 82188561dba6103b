/** Former names in the metadata, which `@chronik/broker/testing` exposes. */
import type { MetadataCommand, SetDesiredRole } from "./command.ts";
import type { MetadataImage } from "./image.ts";

/** Present only on images that leave the package. See {@link withDeprecatedFields}. */
export interface DeprecatedImageFields {
  /** @deprecated Use `desiredRoles`. */
  readonly seats: MetadataImage["desiredRoles"];
  /** @deprecated Use `clusterInstanceId`. */
  readonly birth?: string;
}

/** @deprecated Use the kind `setDesiredRole`. */
export type DeprecatedCommand = Omit<SetDesiredRole, "kind"> & { readonly kind: "seatNode" };

/** Adds the former field names. They are not enumerable, so that images derived from this one do not copy them. */
export function withDeprecatedFields(image: Omit<MetadataImage, keyof DeprecatedImageFields>): MetadataImage {
  return Object.defineProperties(image as MetadataImage, {
    seats: { value: image.desiredRoles },
    birth: { value: image.clusterInstanceId },
  });
}

export function withCurrentKind(command: MetadataCommand | DeprecatedCommand): MetadataCommand {
  return command.kind === "seatNode" ? { ...command, kind: "setDesiredRole" } : command;
}
