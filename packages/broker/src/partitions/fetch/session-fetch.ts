import { errorCodes } from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import type { FetchSession, SessionPartition, SessionReader } from "./fetch-session.ts";
import { NO_SESSION } from "./fetch-sessions.ts";
import { FetchedPartition } from "./fetched-partition.ts";
import { type FetchNode, PendingFetch } from "./pending-fetch.ts";
import type { FetchedTopic, ReceivedFetch } from "./received-fetch.ts";

/** An incremental fetch. It examines the session's due partitions and returns those that have changed. */
export class SessionFetch extends PendingFetch implements SessionReader {
  readonly #session: FetchSession;
  readonly #examined = new Set<SessionPartition>();
  #state: "waits" | "reads" | "over" = "waits";
  #isWoken = false;
  #timer: TimerHandle | null = null;

  constructor(node: FetchNode, received: ReceivedFetch, session: FetchSession) {
    super(node, received);
    this.#session = session;
  }

  /** Responds immediately or starts waiting. */
  begin(): void {
    const { request, context } = this.received;
    const { maxWaitMs } = request;
    this.#session.read(this, errorCodes.INVALID_FETCH_SESSION_EPOCH);
    if (context.mayRead !== undefined) {
      // The client may have lost access to a topic since its last fetch.
      const image = this.node.services.image();
      this.#session.markTopicsDue((topic) => "error" in this.findTopic(image, topic));
    }
    this.#examineDue();
    if (this.suffices || maxWaitMs <= 0) return this.#read();
    this.#timer = this.node.services.ports.timers.set(maxWaitMs, () => {
      this.#examineDue();
      this.#read();
    });
  }

  /** Rechecks once at the end of the event loop turn, however many partitions have changed. */
  wake(): void {
    if (this.#isWoken || this.#state !== "waits") return;
    this.#isWoken = true;
    this.node.services.ports.timers.defer(() => {
      this.#isWoken = false;
      if (this.#state !== "waits") return;
      this.#examineDue();
      if (this.suffices) this.#read();
    });
  }

  protected sendResponse(): void {
    if (this.#state === "over") return;
    this.#state = "over";
    if (this.isOverQuota()) {
      this.#session.requeue(this.#examined);
      return this.received.respond({ errorCode: errorCodes.NONE, sessionId: this.#session.id, responses: [] });
    }
    const changed = this.#session.settle(this, this.#examined);
    this.send(this.#session.id, byTopic(changed));
  }

  end(errorCode: number | null): void {
    if (this.#state === "over") return;
    this.#stopWaiting();
    this.#state = "over";
    this.#session.requeue(this.#examined);
    this.received.respond(errorCode === null ? null : { errorCode, sessionId: NO_SESSION, responses: [] });
  }

  override abandon(): void {
    this.end(null);
  }

  #read(): void {
    this.#stopWaiting();
    this.#state = "reads";
    this.readAndRespond();
  }

  /** Does nothing if the fetch never waited. */
  #stopWaiting(): void {
    if (this.#timer === null) return;
    this.#timer.cancel();
    this.#timer = null;
    this.onWaitEnded();
  }

  #examineDue(): void {
    const image = this.node.services.image();
    for (const one of this.#session.takeDue()) {
      if (one.found !== null) this.refresh([one.found]);
      else {
        one.found = new FetchedPartition(one.topic, one.wanted);
        this.parts.push(one.found);
        this.#examined.add(one);
        this.update(one.found, image, this.findTopic(image, one.topic));
      }
      one.listenTo(one.found.partition);
    }
  }
}

function byTopic(parts: readonly FetchedPartition[]): (FetchedTopic & { partitions: FetchedPartition[] })[] {
  const topics = new Map<FetchedTopic, FetchedTopic & { partitions: FetchedPartition[] }>();
  for (const part of parts) {
    const known = topics.get(part.topic);
    if (known !== undefined) known.partitions.push(part);
    else topics.set(part.topic, { topic: part.topic.topic, topicId: part.topic.topicId, partitions: [part] });
  }
  return [...topics.values()];
}
