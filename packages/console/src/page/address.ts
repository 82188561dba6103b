/** The view state, stored in the URL fragment so that the node serves a single page: `#/topics/orders?partition=3`. */
export interface Address {
  /** Decoded segments, such as `["topics", "orders"]`. Empty for the start view. */
  readonly path: readonly string[];
  readonly query: Query;
}

export type Query = Readonly<Record<string, string>>;

export function parseAddress(hash: string): Address {
  const [path = "", query = ""] = hash.replace(/^#?\/?/, "").split(/\?(.*)/s, 2);
  return {
    path: path.split("/").filter(Boolean).map(decoded),
    query: Object.fromEntries(new URLSearchParams(query)),
  };
}

/** Builds a link. Undefined and empty query values are omitted. */
export function linkTo(path: readonly string[], query: Readonly<Record<string, string | undefined>> = {}): string {
  return `#/${path.map(encodeURIComponent).join("/")}${queryText(query)}`;
}

/** Encodes a name for an API path. Browsers resolve the segments `.` and `..` even if escaped, so those get a `$`. */
export function pathSegment(name: string): string {
  return name === "." || name === ".." ? `$${name}` : encodeURIComponent(name);
}

/** Returns the query string including its `?`, or an empty string. */
export function queryText(query: Readonly<Record<string, string | number | undefined>>): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== "");
  if (given.length === 0) return "";
  return `?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}`;
}

/** Tolerates invalid escapes in truncated or hand-typed addresses. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
