import { errorCodes } from "@chronik/kafka-protocol";
import { NO_SESSION } from "./fetch-sessions.ts";
import { FetchWait } from "./fetch-wait.ts";
import { FetchedPartition } from "./fetched-partition.ts";
import { PendingFetch } from "./pending-fetch.ts";
import type { FetchedTopic } from "./received-fetch.ts";

/** A fetch whose request and response list all partitions. */
export class FullFetch extends PendingFetch {
  readonly #topics: (FetchedTopic & { readonly partitions: FetchedPartition[] })[] = [];

  /** Responds immediately or starts waiting. */
  begin(): void {
    const { request } = this.received;
    const image = this.node.services.image();
    for (const topic of request.topics) {
      const found = this.findTopic(image, topic);
      const partitions: FetchedPartition[] = [];
      for (const wanted of topic.partitions) {
        const part = new FetchedPartition(topic, wanted);
        this.update(part, image, found);
        partitions.push(part);
        this.parts.push(part);
      }
      this.#topics.push({ topic: topic.topic, topicId: topic.topicId, partitions });
    }
    if (this.suffices || request.topics.length === 0 || request.maxWaitMs <= 0) this.readAndRespond();
    else
      new FetchWait(this, this.node.services.ports.timers, this.received.context.connection).begin(request.maxWaitMs);
  }

  protected sendResponse(): void {
    if (this.isOverQuota())
      return this.received.respond({ errorCode: errorCodes.NONE, sessionId: NO_SESSION, responses: [] });
    // The response must reflect the current state, because the session examines only later changes.
    this.send(this.node.sessions.open(this, this.received), this.#topics);
  }
}
