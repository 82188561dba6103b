/** A partition as messages name it. Its topic may have been deleted since, so the metadata cannot identify it. */
const PARTITION = /(?<=^|\s)([\w.-]+)-\d+(?=[\s:,])/g;

/** Returns the first topic that a text names, and the text without any other, because a finding may name only one. */
export function withOneTopic(text: string): { readonly topic: string | null; readonly message: string } {
  const [first] = text.matchAll(PARTITION);
  const topic = first?.[1] ?? null;
  const message = text.replace(PARTITION, (partition, name) => (name === topic ? partition : "another topic"));
  return { topic, message };
}
