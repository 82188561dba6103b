/** Coverage marks that no generated plan reaches, with the reasons. Remove an entry once a plan can reach it. */
export const UNREACHED_MARKS: ReadonlyMap<string, string> = new Map([
  [
    "a process is replaced by a later one of its node",
    "a machine runs one process at a time; two with the same id are an operator's mistake (docs/reference/limits.md)",
  ],
  ["a transaction ends whose topic is deleted", "admins delete only topics that have no producers"],
  [
    "the deletion of a share group's state is resumed",
    "few plans delete a share group's state, and a coordinator must fail within the milliseconds that this takes",
  ],
]);
