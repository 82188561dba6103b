import type { GroupProgress } from "../../backup/index.ts";
import type { ReplicaServices } from "../../partitions/index.ts";
import type { SchemaLogService } from "../../schema-log/index.ts";
import type { ProgressExchange } from "../progress.ts";
import type { SourceClient } from "../source/source-client.ts";

/** What the controller's work on a mirror uses. */
export interface ControlContext {
  readonly services: ReplicaServices;
  readonly client: SourceClient;
  readonly progress: ProgressExchange;
  readonly schemaLog: Pick<SchemaLogService, "read" | "append">;
  /** See `RestoredOffsets.mirror`. */
  readonly storeOffsets: (topicId: string, progress: GroupProgress, done: (error: number) => void) => void;
}

/** Something that should be copied and is not. */
export interface Problem {
  /** The only topic that the message names. */
  readonly topic: string | null;
  /** The cause, and what to do. */
  readonly message: string;
}

/** Names the first few items of a list. */
export function listOf(items: readonly string[], max = 10, separator = ", "): string {
  return items.slice(0, max).join(separator) + (items.length > max ? `${separator}and ${items.length - max} more` : "");
}
