import type { JournalReport } from "@chronik/wal/inspect";

/** Describes the state of a journal's end and its consequences. */
export function endText({ end, damage }: JournalReport): string {
  if (damage) return `CORRUPT at byte ${damage.position} of ${damage.file}: ${damage.reason}. The node cannot start`;
  switch (end?.kind) {
    case "torn":
      return (
        `torn at byte ${end.position} of ${end.file}: the group starting at sequence ${end.firstSequence} is ` +
        "incomplete, and is truncated at startup. A write that a crash interrupts was never acknowledged"
      );
    case "closed":
      return "closed cleanly";
    default:
      return "open: in use by a node, or left by an unclean shutdown. This is not an error";
  }
}
