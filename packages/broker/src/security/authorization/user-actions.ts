import type { alterUserScramCredentials, RequestOf } from "@chronik/kafka-protocol";
import { type MetadataImage, SCRAM_MECHANISMS, scramCredential } from "../../metadata/index.ts";
import { describeUserChange } from "./admin-changes.ts";

/**
 * Returns what a request does to each user if it succeeds, by the description of that change in the audit log. The
 * request itself is the same for a new user and for a new password.
 *
 * Two concurrent requests see the same image, so both can be logged as `user created`.
 *
 * @param image The metadata before the request is handled.
 */
export function userActions(
  image: MetadataImage,
  { deletions, upsertions }: RequestOf<typeof alterUserScramCredentials>,
): ReadonlyMap<string, string> {
  const mechanismsOf = (user: string): number[] =>
    Object.entries(SCRAM_MECHANISMS).flatMap(([name, { type }]) => (scramCredential(image, name, user) ? [type] : []));
  const actions = new Map<string, string>();
  for (const { name, mechanism } of upsertions) {
    const existing = mechanismsOf(name);
    const update = existing.includes(mechanism) ? "password changed" : "mechanism added";
    actions.set(describeUserChange(name, false), existing.length === 0 ? "user created" : update);
  }
  for (const { name } of deletions) {
    actions.set(describeUserChange(name, true), mechanismsOf(name).length > 1 ? "mechanism deleted" : "user deleted");
  }
  return actions;
}
