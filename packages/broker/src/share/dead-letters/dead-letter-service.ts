/**
 * Implements {@link DeadLetterWriter} (KIP-1191).
 *
 * Ranges queue per share partition. A round writes everything that one partition has queued, and partitions take turns.
 */
import { errorCodes, errorInfo } from "@chronik/kafka-protocol";
import type { PartitionServices } from "../../partitions/index.ts";
import { type AppendResult, partitionConfig, type RoutedAppender } from "../../partitions/index.ts";
import type { StalledDeadLetters } from "../findings.ts";
import type { DeadLetters, DeadLetterWriter } from "../ports.ts";
import { settingsFor } from "../settings.ts";
import { StallWatch } from "../stall-watch.ts";
import { DeadLetterRound, type PendingLetters } from "./dead-letter-round.ts";
import { findDeadLetterTopic } from "./dead-letter-topic.ts";
import { SourceRecords } from "./source-records.ts";

/** Bounds memory: a round holds one decompressed source batch and one batch of dead letters. */
const ROUNDS_MAX = 4;
/** The same warning is logged once per group in this time. */
const LOG_INTERVAL_MS = 60_000;

export interface DeadLetterServiceOptions
  extends Pick<PartitionServices, "options" | "ports" | "image" | "config" | "replicas" | "topics" | "propose"> {
  readonly appender: Pick<RoutedAppender, "append">;
}

export class DeadLetterService implements DeadLetterWriter {
  /** Number of failed attempts to write dead letters. */
  failureCount = 0;
  /** Number of records that were too large to copy. */
  omittedCopyCount = 0;
  readonly #options: DeadLetterServiceOptions;
  /** By share partition, in the order of their turns. */
  readonly #queued = new Map<string, PendingLetters[]>();
  readonly #running = new Set<string>();
  /** By share partition. */
  readonly #failing: StallWatch<StalledDeadLetters>;
  readonly #logged = new Set<string>();
  #loggedSinceMs = 0;
  #isScheduled = false;
  #isStopped = false;

  constructor(options: DeadLetterServiceOptions) {
    this.#options = options;
    this.#failing = new StallWatch(options.ports.clock);
  }

  write(letters: DeadLetters, done: (error: number) => void): void {
    const key = `${letters.topicId}:${letters.partition}:${letters.groupId}`;
    const queue = this.#queued.getOrInsert(key, []);
    queue.push({ letters, done });
    this.#schedule();
  }

  /** Lists one stalled share partition of each group. */
  stalled(): StalledDeadLetters[] {
    return [...new Map(this.#failing.stalled().map((each) => [each.group, each])).values()];
  }

  stop(): void {
    this.#isStopped = true;
    this.#queued.clear();
  }

  #schedule(): void {
    if (this.#isScheduled || this.#isStopped) return;
    this.#isScheduled = true;
    this.#options.ports.timers.defer(() => {
      this.#isScheduled = false;
      for (const [key, ranges] of this.#queued) {
        if (this.#running.size === ROUNDS_MAX) return;
        if (this.#running.has(key)) continue;
        this.#queued.delete(key);
        this.#running.add(key);
        this.#runRound(key, ranges, () => {
          this.#running.delete(key);
          if (this.#queued.size > 0) this.#schedule();
        });
      }
    });
  }

  #runRound(key: string, ranges: readonly PendingLetters[], done: () => void): void {
    const { options, ports, config, replicas, image } = this.#options;
    const { groupId, topicId, partition } = ranges[0]!.letters;
    const { deadLetters } = settingsFor(image(), options, { groupId, topicId });
    if (deadLetters === null) {
      // The group no longer wants dead letters.
      this.#complete(ranges, errorCodes.NONE);
      return done();
    }
    const fields = { group: groupId, deadLetterTopic: deadLetters.topic };
    const onEnd = (failure: AppendResult | null, unwritten: readonly PendingLetters[]) => {
      if (failure === null) this.#failing.clear(key);
      else {
        SIMULATION: globalThis.chronikSometimes?.("a write of dead letters fails");
        this.failureCount++;
        const error = errorInfo(failure.error)?.name ?? String(failure.error);
        const reason = failure.message === null ? error : `${error}: ${failure.message}`;
        this.#warn("cannot write dead letters; the records are kept and the write is retried", fields, reason);
        this.#failing.recordFailure(key, { ...fields, reason, error: failure.error });
        this.#complete(unwritten, failure.error);
      }
      done();
    };
    findDeadLetterTopic(this.#options, deadLetters.topic, (topic) => {
      if ("error" in topic) return onEnd(topic, ranges);
      const source = replicas.partition(topicId, partition);
      if (source === undefined) return onEnd({ error: errorCodes.NOT_LEADER_OR_FOLLOWER, message: null }, ranges);
      const { maxMessageBytes, segmentBytes } = partitionConfig(config, topic);
      const target = { topicId: topic.topicId, partition: partition % topic.partitions.length };
      new DeadLetterRound(ranges, {
        source: deadLetters.copiesRecord ? new SourceRecords(ports, source, deadLetters.copiesHeaders) : null,
        sourceTopic: source.topic,
        bytesMax: Math.min(maxMessageBytes, segmentBytes),
        recompressor: ports.recompressor,
        append: (batch, appended) => {
          if (!this.#isStopped) this.#options.appender.append({ ...target, batch }, appended);
        },
        onCopyOmitted: () => {
          this.omittedCopyCount++;
          const reason = "the dead-letter topic's leader cannot store a record of this size";
          this.#warn("a dead letter is written without its key and value", fields, reason);
        },
        onWritten: (written) => this.#complete(written, errorCodes.NONE),
        onEnd,
      }).run();
    });
  }

  #complete(ranges: readonly PendingLetters[], error: number): void {
    this.#options.ports.timers.defer(() => {
      for (const { done } of ranges) if (!this.#isStopped) done(error);
    });
  }

  #warn(message: string, fields: { readonly group: string }, reason: string): void {
    const { clock, logger } = this.#options.ports;
    if (clock.monotonicMs() - this.#loggedSinceMs >= LOG_INTERVAL_MS) this.#logged.clear();
    if (this.#logged.size === 0) this.#loggedSinceMs = clock.monotonicMs();
    const key = `${message}:${fields.group}`;
    if (this.#isStopped || this.#logged.has(key)) return;
    this.#logged.add(key);
    logger.warn(message, { ...fields, reason });
  }
}
