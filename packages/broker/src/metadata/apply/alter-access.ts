import { withAccess } from "../access-codec.ts";
import type { AlterAccess } from "../command.ts";
import { LEVELS } from "../feature-level.ts";
import type { MetadataImage } from "../image.ts";
import { countDeletion, usersDeletedBy } from "../scram-credentials.ts";
import { accept, type Outcome } from "./outcome.ts";

/** The proposer validates the changes; entries are opaque here. */
export function applyAlterAccess(image: MetadataImage, { changes }: AlterAccess): Outcome {
  // Counted here and not by the proposer: two concurrent requests can each delete one of a user's two credentials.
  const deleted = image.featureLevel < LEVELS.safeRecovery ? [] : usersDeletedBy(image, changes);
  const access = withAccess(image.access, [...changes, ...deleted.map((user) => countDeletion(image, user))]);
  return accept(access === image.access ? image : { ...image, access });
}
