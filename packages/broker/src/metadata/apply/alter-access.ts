import { errorCodes } from "@chronik/kafka-protocol";
import { withAccess } from "../access-codec.ts";
import type { AlterAccess } from "../command.ts";
import { LEVELS } from "../feature-level.ts";
import type { MetadataImage } from "../image.ts";
import { followsOldRule } from "../replay/old-rules.ts";
import {
  countDeletion,
  countReplacement,
  hasCredential,
  usersDeletedBy,
  usersRevokedBy,
} from "../scram-credentials.ts";
import { accept, type Outcome, reject } from "./outcome.ts";

/** The proposer validates the changes; entries are opaque here. */
export function applyAlterAccess(image: MetadataImage, { changes, newUsers }: AlterAccess): Outcome {
  const existing = newUsers?.find((user) => hasCredential(image, user));
  if (existing !== undefined) return reject(image, errorCodes.DUPLICATE_RESOURCE, `user ${existing} exists`);
  // Counted here and not by the proposer: two concurrent requests can each delete one of a user's two credentials.
  const deleted = followsOldRule(image, "ignoresDeletedUsers") ? [] : usersDeletedBy(image, changes);
  const revoked = image.featureLevel < LEVELS.safeDefaults ? [] : usersRevokedBy(image, changes);
  const counts = [
    ...deleted.map((user) => countDeletion(image, user)),
    ...revoked.filter((user) => !deleted.includes(user)).map((user) => countReplacement(image, user)),
  ];
  const access = withAccess(image.access, [...changes, ...counts]);
  return accept(access === image.access ? image : { ...image, access });
}
