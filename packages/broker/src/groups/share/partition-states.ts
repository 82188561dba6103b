import { errorCodes } from "@chronik/kafka-protocol";
import { mapConcurrently } from "../../map-concurrently.ts";
import type { TopicId } from "../../metadata/index.ts";
import type { SharePartitionKey, ShareStateSummary, StateBatch } from "../../share/index.ts";
import { hasPartition, type Partitions } from "../consumer/owned-partitions.ts";
import type { ShareGroupPorts } from "./ports.ts";
import type { StatePartitions } from "./stored-share-group.ts";

/** A partition whose state is to be initialized. */
export interface InitialState extends SharePartitionKey {
  /** -1 leaves the choice to `share.auto.offset.reset`. */
  readonly startOffset: number;
  /** The state of the records from the start offset on. Default: none has been delivered. */
  readonly batches?: readonly StateBatch[];
  /** Whether existing state is kept instead of being reset. Default false. */
  readonly keepsState?: boolean;
}

/** The steps of a change to the state of some partitions. */
interface Change<Key> {
  /** If given, it is called instead of all other steps if the state of a partition cannot be read. */
  abandon?(error: number): void;
  /** Records the intent. */
  begin(): void;
  /** Changes one partition's state. `stateEpoch` is higher than the stored one. */
  apply(key: Key, state: { stateEpoch: number; exists: boolean }, done: (error: number) => void): void;
  /** Records the outcome, given each partition's error code. Returns the error codes for {@link done}. */
  end(errors: readonly number[]): readonly number[];
  done(errors: readonly number[]): void;
}

/** Keeps a state epoch that is derived from an offset well within an int32. */
const STATE_EPOCH_RANGE = 2 ** 30;

/**
 * Creates, resets and deletes a group's state in `__share_group_state`, and tracks which partitions have state. The
 * caller runs one operation at a time.
 *
 * Invariants:
 * - An intent is committed to the group's log before the state changes. A new coordinator therefore knows all state
 *   that may exist, and completes an interrupted deletion.
 * - A state epoch is at least the offset at which its intent was written. It therefore does not repeat when the group
 *   is re-created, and it fences the delayed calls of earlier coordinators.
 * - `share.auto.offset.reset` applies only to the partitions that a topic had when the group first used it. Exactly
 *   these are ever `initializing`, so any coordinator can tell them from later ones, which start at offset 0.
 */
export class PartitionStates implements StatePartitions {
  readonly names: Map<TopicId, string>;
  readonly initializing: Map<TopicId, Set<number>>;
  readonly initialized: Map<TopicId, Set<number>>;
  readonly deleting: Set<TopicId>;
  readonly #groupId: string;
  readonly #ports: ShareGroupPorts;
  readonly #save: (done: (error: number) => void) => void;

  /** @param save Writes {@link snapshot} to the group's log. Fails if the group has been unloaded. */
  constructor(
    { groupId, stored }: { groupId: string; stored: StatePartitions | null },
    ports: ShareGroupPorts,
    save: (done: (error: number) => void) => void,
  ) {
    this.#groupId = groupId;
    this.#ports = ports;
    this.#save = save;
    this.names = new Map(stored?.names);
    this.initializing = copyOf(stored?.initializing);
    this.initialized = copyOf(stored?.initialized);
    this.deleting = new Set(stored?.deleting);
  }

  snapshot(): StatePartitions {
    return {
      names: new Map(this.names),
      initializing: copyOf(this.initializing),
      initialized: copyOf(this.initialized),
      deleting: new Set(this.deleting),
    };
  }

  /** Whether the topic exists and has a partition that is not initialized, and that no restore may still initialize. */
  isIncomplete(topic: string): boolean {
    const { topics } = this.#ports;
    if (topics.isRestoring?.(topic)) return false;
    const topicId = topics.idOf(topic);
    return topicId !== undefined && (this.initialized.get(topicId)?.size ?? 0) < topics.partitionCount(topic)!;
  }

  /**
   * Returns the partitions that are not initialized: all those of the subscribed topics, and those that were added to
   * the group's other topics, so that their records count as lag.
   */
  missing(subscribed: ReadonlySet<string>): InitialState[] {
    const deleted = new Set(this.#deletedTopics().values());
    const isAdded = ({ topicId, partition }: SharePartitionKey): boolean =>
      this.names.has(topicId)
        ? !this.deleting.has(topicId) && !hasPartition(this.initializing, topicId, partition)
        : deleted.has(this.#ports.topics.nameOf(topicId)!);
    const keysOf = (topic: string): SharePartitionKey[] =>
      this.isIncomplete(topic) ? this.#keysOf(this.#ports.topics.idOf(topic)!) : [];
    return [...new Set([...subscribed, ...this.names.values()])]
      .flatMap((topic) => (subscribed.has(topic) ? keysOf(topic) : keysOf(topic).filter(isAdded)))
      .filter((key) => !this.#isInitialized(key))
      .map((key) => ({ ...key, startOffset: isAdded(key) ? 0 : -1, keepsState: true }));
  }

  /**
   * Forgets deleted topics, whose state the share coordinator removes. Keeps the names that are still subscribed, so
   * that a topic that is created again starts at offset 0. Returns true if anything changed.
   */
  forgetDeletedTopics(subscribed: ReadonlySet<string>): boolean {
    let isChanged = false;
    for (const [topicId, name] of this.#deletedTopics()) {
      const keepsName = subscribed.has(name) && !this.deleting.has(topicId);
      isChanged ||= !keepsName || this.initializing.has(topicId) || this.initialized.has(topicId);
      this.#forget(topicId);
      if (keepsName) this.names.set(topicId, name);
    }
    return isChanged;
  }

  /** Calls `done` with one error code per partition, in order. */
  initialize(wanted: readonly InitialState[], done: (errors: readonly number[]) => void): void {
    if (wanted.length === 0) return done([]);
    const unfinished = new Set(wanted.map(({ topicId }) => topicId).filter((topicId) => this.deleting.has(topicId)));
    this.delete([...unfinished], (deletions) => {
      const error = deletions.find((one) => one !== errorCodes.NONE);
      if (error !== undefined) return done(wanted.map(() => error));
      this.#change(wanted, {
        begin: () => this.#addTopics(new Set(wanted.map(({ topicId }) => topicId))),
        apply: (key, { stateEpoch, exists }, applied) => {
          const { startOffset, batches } = key;
          if (exists && key.keepsState) applied(errorCodes.NONE);
          else this.#ports.states.initialize(key, { stateEpoch, startOffset, ...(batches && { batches }) }, applied);
        },
        end: (errors) => {
          for (const key of wanted.filter((_, i) => errors[i] === errorCodes.NONE)) {
            const pending = this.initializing.get(key.topicId);
            if (pending?.delete(key.partition) && pending.size === 0) this.initializing.delete(key.topicId);
            this.#add(this.initialized, key);
          }
          return errors;
        },
        done,
      });
    });
  }

  /**
   * Finds the initialized partitions that have no state, because `__share_group_state` has lost it. Changes nothing, so
   * it may run during an operation. A partition whose coordinator is unavailable is left out.
   */
  findLost(done: (lost: SharePartitionKey[]) => void): void {
    const keys = [...this.initialized.keys()]
      .flatMap((topicId) => this.#keysOf(topicId))
      .filter((key) => this.#isInitialized(key));
    const check = (key: SharePartitionKey, found: (isLost: boolean) => void) =>
      this.#ports.states.summarize(key, (summary) => found(summary === null));
    mapConcurrently(keys, check, (isLost) => done(keys.filter((_, i) => isLost[i])));
  }

  /**
   * Creates lost state again, without which a partition delivers nothing. It starts at offset 0, since it is not known
   * which records were done. Skips partitions that were reset or deleted after {@link findLost}.
   */
  restore(lost: readonly SharePartitionKey[], done: () => void): void {
    const { topics, logger } = this.#ports;
    const wanted = lost
      .filter((key) => this.#isInitialized(key) && topics.nameOf(key.topicId) !== undefined)
      .map((key) => ({ ...key, startOffset: 0, keepsState: true }));
    for (const { groupId, topicId, partition } of wanted) {
      const fields = { groupId, topic: topics.nameOf(topicId), partition };
      logger.warn("the state of a share partition is lost; it starts again at its first record", fields);
    }
    this.initialize(wanted, done);
  }

  #isInitialized({ topicId, partition }: SharePartitionKey): boolean {
    return hasPartition(this.initialized, topicId, partition);
  }

  /** Deletes the state of whole topics. Calls `done` with one error code per topic, in order. */
  delete(topicIds: readonly TopicId[], done: (errors: readonly number[]) => void): void {
    if (topicIds.length === 0) return done([]);
    const keys = topicIds.flatMap((topicId) => this.#keysOf(topicId));
    this.#change(keys, {
      // The intent would complete the deletion later, although the client is told that it has failed.
      abandon: (error) => done(topicIds.map(() => error)),
      begin: () => {
        for (const topicId of topicIds) {
          this.initializing.delete(topicId);
          this.initialized.delete(topicId);
          this.deleting.add(topicId);
        }
      },
      apply: (key, { stateEpoch }, applied) => this.#ports.states.delete(key, applied, stateEpoch),
      end: (errors) => {
        const failed = new Map(keys.flatMap(({ topicId }, i) => (errors[i] ? [[topicId, errors[i]]] : [])));
        for (const topicId of topicIds) if (!failed.has(topicId)) this.#forget(topicId);
        return topicIds.map((topicId) => failed.get(topicId) ?? errorCodes.NONE);
      },
      done,
    });
  }

  /** Reads the stored epochs before it commits the intent, so a deposed coordinator cannot fence its successor. */
  #change<Key extends SharePartitionKey>(keys: readonly Key[], change: Change<Key>): void {
    type Found = { readonly key: Key; readonly summary: ShareStateSummary | null | number };
    const find = (key: Key, found: (result: Found) => void) =>
      this.#ports.states.summarize(key, (summary) => found({ key, summary }));
    mapConcurrently(keys, find, (all) => {
      const error = all.map(({ summary }) => summary).find((summary) => typeof summary === "number");
      if (error !== undefined && change.abandon !== undefined) return change.abandon(error);
      const epochMin = this.#ports.logEndOffset() % STATE_EPOCH_RANGE;
      change.begin();
      this.#save((intentError) => {
        const apply = ({ key, summary }: Found, applied: (error: number) => void) => {
          if (intentError !== errorCodes.NONE) return applied(intentError);
          if (typeof summary === "number") return applied(summary);
          const stateEpoch = Math.max(epochMin, (summary?.stateEpoch ?? 0) + 1);
          change.apply(key, { stateEpoch, exists: summary !== null }, applied);
        };
        mapConcurrently(all, apply, (errors) => {
          const results = change.end(errors);
          this.#save((error) => change.done(results.map((own) => own || error)));
        });
      });
    });
  }

  /** Records the topics that the group uses for the first time. One that replaces a deleted topic continues it. */
  #addTopics(topicIds: Iterable<TopicId>): void {
    const predecessors = new Map([...this.#deletedTopics()].map(([topicId, name]) => [name, topicId]));
    for (const topicId of topicIds) {
      const name = this.#ports.topics.nameOf(topicId);
      if (name === undefined || this.names.has(topicId)) continue;
      this.names.set(topicId, name);
      const predecessor = predecessors.get(name);
      if (predecessor !== undefined) this.#forget(predecessor);
      else for (const key of this.#keysOf(topicId)) this.#add(this.initializing, key);
    }
  }

  #deletedTopics(): Map<TopicId, string> {
    return new Map([...this.names].filter(([topicId]) => this.#ports.topics.nameOf(topicId) === undefined));
  }

  #add(to: Map<TopicId, Set<number>>, { topicId, partition }: SharePartitionKey): void {
    const name = this.#ports.topics.nameOf(topicId);
    if (name === undefined) return;
    this.names.set(topicId, name);
    to.getOrInsertComputed(topicId, () => new Set()).add(partition);
  }

  #forget(topicId: TopicId): void {
    for (const topics of [this.names, this.initializing, this.initialized, this.deleting]) topics.delete(topicId);
  }

  #keysOf(topicId: TopicId): SharePartitionKey[] {
    const { topics } = this.#ports;
    const name = topics.nameOf(topicId);
    const length = name === undefined ? 0 : topics.partitionCount(name)!;
    return Array.from({ length }, (_, partition) => ({ groupId: this.#groupId, topicId, partition }));
  }
}

function copyOf(partitions: Partitions | undefined): Map<TopicId, Set<number>> {
  return new Map([...(partitions ?? [])].map(([topicId, indexes]) => [topicId, new Set(indexes)]));
}
