/**
 * The tag of Chronik's own fields, far above those that Apache Kafka assigns. Brokers and clients ignore a tag that they
 * do not know.
 */
export const CHRONIK_TAG = 10_000;
