/** Which topics an ACL is about. */
import { type Acl, ANY_RESOURCE, PATTERN, RESOURCE_TYPE } from "../../security/index.ts";

/** Returns a function that tells whether an ACL applies to any of the topics. */
export function appliesToAny(topics: readonly string[]): (acl: Acl) => boolean {
  const names = new Set(topics);
  return ({ resourceType, patternType, resourceName }) => {
    if (resourceType !== RESOURCE_TYPE.topic) return false;
    if (patternType === PATTERN.prefixed) return topics.some((topic) => topic.startsWith(resourceName));
    return resourceName === ANY_RESOURCE ? names.size > 0 : names.has(resourceName);
  };
}
