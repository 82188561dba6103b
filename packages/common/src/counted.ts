/** Formats a count with a regular noun: "1 ACL", "2 ACLs". */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
