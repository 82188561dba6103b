/** The ACLs of the mirror's tests, which are all about reading topics. */

const TOPIC = 2;
const READ = 3;
const ANY = 1;
const PATTERN_TYPES = { literal: 3, prefixed: 4 } as const;
const PERMISSIONS = { deny: 2, allow: 3 } as const;

export function topicAcl(
  principal: string,
  permission: keyof typeof PERMISSIONS,
  resourceName: string,
  pattern: keyof typeof PATTERN_TYPES = "literal",
) {
  const resource = { resourceType: TOPIC, resourceName, resourcePatternType: PATTERN_TYPES[pattern] };
  return { ...resource, principal, host: "*", operation: READ, permissionType: PERMISSIONS[permission] };
}

/** Matches the ACLs of one principal, or of all. */
export function topicAclFilter(principalFilter: string | null) {
  const resource = { resourceTypeFilter: TOPIC, resourceNameFilter: null, patternTypeFilter: ANY };
  return { ...resource, principalFilter, hostFilter: null, operation: ANY, permissionType: ANY };
}
