import type { ShareGroupSettings } from "../../config/index.ts";
import type { Clock, Logger, Timers } from "../../ports.ts";
import type { ShareStateStore } from "../../share/index.ts";
import type { TopicNames } from "../topic-names.ts";
import type { ShareGroupRecord } from "./stored-share-group.ts";

/** What share groups need from their node. */
export interface ShareGroupServices {
  readonly states: Pick<ShareStateStore, "initialize" | "summarize" | "delete">;
  /** `group.share.max.size`. Kafka: 200. */
  readonly sizeMax: number;
  /** Returns the group's current settings, which can change at any time. */
  settingsOf(groupId: string): Pick<ShareGroupSettings, "sessionTimeoutMs" | "heartbeatIntervalMs">;
}

/** What a share group needs from its shard. */
export interface ShareGroupPorts extends ShareGroupServices {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly topics: TopicNames;
  /** The end offset of the group's `__consumer_offsets` partition. */
  logEndOffset(): number;
  /** Writes records. Calls `done` asynchronously, in call order, with 0 after the commit or with an error code. */
  persist(records: readonly ShareGroupRecord[], done: (error: number) => void): void;
}
