/** A restored topic has the second half of its source's id, which tells it from one that a client has re-created. */

const HALF = 16;

export function restoredTopicId(randomId: string, sourceId: string): string {
  return randomId.slice(0, HALF) + sourceId.slice(HALF);
}

/** Whether two ids belong to one topic, or to topics of which one was restored from the other. */
export function haveSameLineage(topicId: string, otherId: string): boolean {
  return topicId.slice(HALF) === otherId.slice(HALF);
}
