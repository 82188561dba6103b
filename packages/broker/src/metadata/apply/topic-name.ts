/** Maximum topic name length: a 255-character directory name must also fit the partition number. */
export const TOPIC_NAME_LENGTH_MAX = 249;

/** Returns why Kafka rejects this name, or null. */
export function validateTopicName(name: string): string | null {
  if (name === "") return "the topic name is empty";
  if (name === "." || name === "..") return `a topic cannot be named "${name}"`;
  if (name.length > TOPIC_NAME_LENGTH_MAX) return `the topic name is longer than ${TOPIC_NAME_LENGTH_MAX} characters`;
  if (!/^[a-zA-Z0-9._-]+$/.test(name)) return "a topic name consists of ASCII letters, digits, '.', '_' and '-'";
  return null;
}

/** Metric names do not distinguish '.' from '_', so topic names must not differ only in that. */
export function metricNameOf(name: string): string {
  return name.replaceAll(".", "_");
}
