import type { SeededRandom } from "@chronik/testkit";
import type { Entry, Message } from "../../src/index.ts";

/**
 * Returns a malformed copy of a message: invalid numbers, or entries with a gap or a future term. The receiver must
 * reject it. Corruption that leaves a message self-consistent is Byzantine and out of scope.
 */
export function garble(message: Message, random: SeededRandom): Message {
  if (message.kind === "appendRequest" && message.entries.length > 0 && random.chance(0.8)) {
    return { ...message, entries: garbleEntries(message.entries, message.term, random) };
  }
  return { ...message, term: random.pick([-1, 0.5, Number.NaN, Number.POSITIVE_INFINITY]) };
}

function garbleEntries(entries: readonly Entry[], term: number, random: SeededRandom): readonly Entry[] {
  const at = random.below(entries.length);
  const entry = entries[at]!;
  const replaced = (by: Entry) => entries.map((other, index) => (index === at ? by : other));
  switch (random.below(4)) {
    case 0:
      // Drop the first entry, so that the rest does not follow `prevLogIndex`.
      return entries.length > 1 ? entries.slice(1) : replaced({ ...entry, index: entry.index + 1 });
    case 1:
      return replaced({ ...entry, index: entry.index + random.pick([1, 1, 2, -1]) });
    case 2:
      return replaced({ ...entry, term: term + 1 });
    default:
      return replaced({ ...entry, kind: "configuration", data: Uint8Array.of(99) });
  }
}
