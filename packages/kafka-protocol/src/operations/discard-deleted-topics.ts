import { array, int16, int32, int64, string, uuid } from "../schema/field.ts";
import { defineOperation } from "./operation.ts";

const deletedTopic = {
  topicId: uuid(),
  topic: string(),
  deletedMs: int64(),
  /** The nodes that have a replica. */
  nodeIds: array({ of: int32() }),
} as const;

/**
 * Removes the files of deleted topics whose last records the backup does not have yet, and lists those that remain. An
 * empty request therefore lists them all.
 */
export const discardDeletedTopics = defineOperation({
  key: 20_011,
  name: "DiscardDeletedTopics",
  versions: "0",
  request: {
    timeoutMs: int32({ default: 60_000 }),
    topicIds: array({ of: uuid() }),
  },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    discarded: array({ of: deletedTopic }),
    remaining: array({ of: deletedTopic }),
  },
});
