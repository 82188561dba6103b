/** The released field names of the images that `AdoptedMetadata` and `@chronik/broker/testing` expose. */
import type { MetadataImage as CurrentImage } from "../metadata/index.ts";

/** The cluster metadata at one Raft log index. Immutable: applying a command creates a new image. */
export interface MetadataImage extends CurrentImage {
  /** @deprecated Use `desiredRoles`. */
  readonly seats: CurrentImage["desiredRoles"];
  /** @deprecated Use `clusterInstanceId`. */
  readonly birth?: string;
}

/** The fields are not enumerable, so that images derived from this one do not copy them. */
export function withDeprecatedFields(image: CurrentImage): MetadataImage {
  if (!("seats" in image)) {
    Object.defineProperties(image, { seats: { value: image.desiredRoles }, birth: { value: image.clusterInstanceId } });
  }
  return image as MetadataImage;
}
