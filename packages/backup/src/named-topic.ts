/** Matches a partition such as `orders-0`. A lookup in the metadata would miss a topic that has been deleted. */
const PARTITION = /(?<=^|\s)([\w.-]+)-\d+(?=[\s:,])/g;

/** Returns the first topic in a text, and hides the others, because ACLs are checked for one topic per finding. */
export function withOneTopic(text: string): { readonly topic: string | null; readonly message: string } {
  const [first] = text.matchAll(PARTITION);
  const topic = first?.[1] ?? null;
  const message = text.replace(PARTITION, (partition, name) => (name === topic ? partition : "another topic"));
  return { topic, message };
}
