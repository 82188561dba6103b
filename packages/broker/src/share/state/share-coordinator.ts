import type { CoordinatorDirectory } from "../../coordinator/index.ts";
import { CoordinatorRuntime } from "../../coordinator/index.ts";
import { SHARE_STATE_TOPIC } from "../../metadata/index.ts";
import { coordinatorKey } from "./coordinator-key.ts";
import type { Attempt, OperationResult } from "./operations.ts";
import { type ShareCoordinatorPorts, ShareShard } from "./share-shard.ts";
import { decodeStateRecord, encodeStateRecord, type StateRecord } from "./state-records.ts";
import { type StoredState, StoredStates } from "./stored-states.ts";

/** Stores the state of the share partitions whose `__share_group_state` partition this node leads. */
export class ShareCoordinator {
  readonly #runtime: CoordinatorRuntime<StateRecord, StoredStates, ShareShard>;

  constructor(options: {
    ports: ShareCoordinatorPorts;
    directory: Pick<CoordinatorDirectory, "partitionCount">;
    updatesPerSnapshot: number;
  }) {
    const { ports, directory, updatesPerSnapshot } = options;
    this.#runtime = new CoordinatorRuntime({
      ports,
      directory,
      kind: {
        topic: SHARE_STATE_TOPIC,
        things: "share partitions",
        encode: encodeStateRecord,
        decode: decodeStateRecord,
        makeState: () => new StoredStates(),
        makeShard: (setup) => new ShareShard(setup, ports, updatesPerSnapshot),
        onLoaded: ({ at, state, recordCount }) => {
          const fields = { ...at, sharePartitionCount: state.byKey.size, recordCount };
          ports.logger[recordCount > 0 ? "info" : "debug"]("share state loaded", fields);
        },
      },
    });
  }

  becameLeader(partition: number, leaderEpoch: number): void {
    this.#runtime.becameLeader(partition, leaderEpoch);
  }

  resigned(partition: number): void {
    this.#runtime.resigned(partition);
  }

  close(): void {
    this.#runtime.close();
  }

  /** Calls `done` once, possibly before returning. `sender` identifies the sending process. */
  execute(sender: string, attempt: Attempt, done: (result: OperationResult) => void): void {
    const shard = this.#runtime.shardOf(coordinatorKey(attempt.key));
    if (typeof shard === "number") done(shard);
    else shard.execute(sender, attempt, done);
  }

  /** Yields the committed state of the loaded share partitions. */
  *storedStates(): Iterable<StoredState> {
    for (const shard of this.#runtime.shards()) yield* shard.storedStates();
  }

  removeDeletedTopics(): void {
    for (const shard of this.#runtime.shards()) shard.removeDeletedTopics();
  }
}
