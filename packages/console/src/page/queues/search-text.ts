import type { Query } from "../address.ts";

/** Returns what a view searches for, without the spaces that come with a pasted id or name. */
export function searchTextOf(query: Query): string {
  return (query.search ?? "").trim();
}
