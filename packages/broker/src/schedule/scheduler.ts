import { errorCodes } from "@chronik/kafka-protocol";
import { topicNamed } from "../metadata/index.ts";
import {
  type ConvertedBatch,
  type FramedBatch,
  type Partition,
  type RejectedBatch,
  rejected,
  type ScheduleIntake,
} from "../partitions/index.ts";
import type { RequestContext } from "../ports.ts";
import type { Listing } from "./delayed-lister.ts";
import { SchedulePartition, type ScheduleSummary } from "./schedule-partition.ts";
import type { RepeatingJob } from "./schedule-state.ts";
import type { ScheduleServices } from "./services.ts";

/** Runs the schedule topics that this node leads. */
export class Scheduler implements ScheduleIntake {
  readonly #services: ScheduleServices;
  readonly #led = new Map<string, SchedulePartition>();
  #isStopped = false;

  constructor(services: ScheduleServices) {
    this.#services = services;
  }

  /** A new epoch under the same leader keeps the loaded state. */
  becameLeader(topic: string): void {
    const { image, replicas } = this.#services;
    const topicId = topicNamed(image(), topic)?.topicId;
    const partition = topicId === undefined ? undefined : replicas.partition(topicId, 0);
    if (partition?.config.scheduleTarget === undefined || partition.leadingEpoch === undefined) return;
    // A partly restored log has jobs and outboxes that its later records remove.
    if (partition.config.isRestoring) return;
    if (this.#isStopped || this.#current(topic)?.partition === partition) return;
    this.#led.get(topic)?.close();
    this.#led.set(topic, new SchedulePartition(this.#services, partition));
  }

  /** It is not yet known whether this node also leads the next epoch. */
  resigned(topic: string): void {
    if (this.#led.has(topic)) this.#services.ports.timers.defer(() => this.#current(topic));
  }

  convert(partition: Partition, batch: FramedBatch, context: RequestContext): ConvertedBatch | RejectedBatch {
    const led = this.#current(partition.topic);
    if (led?.partition === partition) return led.convert(batch, context);
    return rejected(errorCodes.NOT_LEADER_OR_FOLLOWER, `this node does not lead ${partition.topic}`);
  }

  summaries(): ScheduleSummary[] {
    return this.#all().map((led) => led.summary());
  }

  /** Returns the repeating jobs of a schedule topic; none unless this node leads it and has loaded it. */
  schedules(topic: string): RepeatingJob[] {
    return this.#current(topic)?.repeatingJobs ?? [];
  }

  listDelayed(listing: Listing): void {
    const led = this.#current(listing.query.topic);
    if (led === undefined) listing.done({ errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER });
    else led.listDelayed(listing);
  }

  /** Checks for due records now, after a test has skipped time. */
  wake(): void {
    for (const led of this.#all()) led.retryNow();
  }

  /** The earliest due time of a record that is not delivered, except in topics whose last attempt has failed. */
  get earliestMs(): number {
    return this.#all().reduce((least, led) => Math.min(least, led.earliestMs ?? least), Number.POSITIVE_INFINITY);
  }

  stop(): void {
    this.#isStopped = true;
    for (const led of this.#led.values()) led.close();
    this.#led.clear();
  }

  #all(): SchedulePartition[] {
    return [...this.#led.keys()].flatMap((topic) => this.#current(topic) ?? []);
  }

  /** Releases the state of a leadership that has ended. */
  #current(topic: string): SchedulePartition | undefined {
    const led = this.#led.get(topic);
    if (led === undefined || led.isLed) return led;
    led.close();
    this.#led.delete(topic);
    return undefined;
  }
}
