import type { Task } from "@chronik/wal/internal";
import type { TransactionValue } from "../../history/operation.ts";
import { ClientProcess } from "../client-process.ts";
import type { ClientOptions } from "../ports.ts";
import { CoordinatorRequests } from "./coordinator-requests.ts";

export interface SurvivingProducerOptions extends ClientOptions {
  readonly transaction: TransactionValue;
  readonly topic: string;
  /** Called once, with whether the commit succeeded. */
  readonly onDone: (isCommitted: boolean) => void;
}

/** Continues and commits a transaction that was begun in the original of a restored cluster. */
export class SurvivingProducer extends ClientProcess<SurvivingProducerOptions> {
  start(): void {
    this.running = true;
    this.cluster.follow(this.options.topic);
    this.cluster.lifecycle.tasks.run(this.#work());
  }

  *#work(): Task {
    const { transaction, topic, onDone } = this.options;
    const { transactionalId, producerId, producerEpoch } = transaction;
    const requests = new CoordinatorRequests(this.cluster, transactionalId);
    yield* requests.addOffsets({ producerId, producerEpoch }, topic);
    const { verdict } = yield* requests.end({ producerId, producerEpoch }, true);
    this.stop();
    onDone(verdict === "ok");
  }
}
