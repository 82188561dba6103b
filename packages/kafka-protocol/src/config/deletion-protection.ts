/**
 * Chronik's topic setting that rejects deletion, truncation, new partitions and a shorter retention. It is described
 * only where it applies, because tools would copy it to an Apache Kafka cluster, which rejects it.
 */
export const DELETION_PROTECTION = "deletion.protection.enable";

/** Returns the advice that ends every message about a protected topic. */
export function howToUnprotect(topic: string): string {
  return `to allow this, first run: chronik topics alter ${topic} --config ${DELETION_PROTECTION}=false`;
}
