import { errorCodes } from "@chronik/kafka-protocol";
import type { Random } from "../ports.ts";
import type { AllocateProducerIds, CommandResult, MetadataCommand } from "./command.ts";
import type { MetadataImage } from "./image.ts";
import { producerIdFloor } from "./producer-id-floor.ts";

/** Number of ids allocated from the metadata log at a time. */
const BLOCK_SIZE = 1000;
const ALLOCATION_TIMEOUT_MS = 5000;
/** Maximum number of requests that wait for a block; further clients get a retriable error. */
const WAITING_MAX = 10_000;

type Propose = (
  command: MetadataCommand,
  options: { timeoutMs: number },
  done: (result: CommandResult) => void,
) => void;

export interface ProducerIdsOptions {
  readonly propose: Propose;
  readonly image: () => Pick<MetadataImage, "nextProducerId">;
  /** `isTrusted` is false while the other nodes do not confirm the time. */
  readonly clock: { nowMs(): number; readonly isTrusted: boolean };
  readonly random: Pick<Random, "below">;
}

/**
 * Issues producer ids that are unique for the lifetime of the cluster (KIP-730).
 *
 * Invariant: ids come only from blocks that the metadata log allocated to this incarnation. The rest of a block is
 * never used after the process exits. Blocks stay unique when the metadata is rolled back: see `producer-id-floor.ts`.
 */
export class ProducerIds {
  readonly #options: ProducerIdsOptions;
  readonly #waiting: ((error: number, producerId: number) => void)[] = [];
  #next = 0;
  #end = 0;
  #allocating = false;

  constructor(options: ProducerIdsOptions) {
    this.#options = options;
  }

  /** `done(0, id)`, or a Kafka error code and −1. */
  allocate(done: (error: number, producerId: number) => void): void {
    if (this.#waiting.length >= WAITING_MAX) return done(errorCodes.COORDINATOR_LOAD_IN_PROGRESS, -1);
    this.#waiting.push(done);
    this.#serve();
  }

  #serve(): void {
    while (this.#waiting.length > 0 && this.#next < this.#end) this.#waiting.shift()!(errorCodes.NONE, this.#next++);
    if (this.#waiting.length === 0 || this.#allocating) return;
    this.#allocating = true;
    const command = this.#nextAllocation();
    this.#options.propose(command, { timeoutMs: ALLOCATION_TIMEOUT_MS }, (result) => {
      this.#allocating = false;
      if (result.error !== errorCodes.NONE || result.firstProducerId === undefined) return this.#fail();
      this.#end = result.firstProducerId + command.count;
      this.#next = this.#end - BLOCK_SIZE;
      this.#serve();
    });
  }

  #nextAllocation(): AllocateProducerIds {
    const { image, clock, random } = this.#options;
    const { nextProducerId } = image();
    const isFirstBlock = this.#end === 0;
    const nowMs = clock.isTrusted ? clock.nowMs() : null;
    const minProducerId = producerIdFloor({ nowMs, nextProducerId, isFirstBlock }, random);
    return { kind: "allocateProducerIds", count: BLOCK_SIZE, minProducerId };
  }

  /** Uses an error that every client retries, since the metadata log is temporarily without a leader. */
  #fail(): void {
    for (const done of this.#waiting.splice(0)) done(errorCodes.COORDINATOR_LOAD_IN_PROGRESS, -1);
  }
}
