/**
 * Hides the moves of leaders from KafkaJS, which loses records if a response reports such a move (ADR 69).
 *
 * KafkaJS splits a `send` into one request per broker. If one fails, it refreshes its metadata, and sends again only
 * to the brokers that have not responded. So if the failed partition has moved to a broker that has responded,
 * its records are dropped, and `send` resolves. A refresh is safe only between two sends, and has two causes there: the
 * metadata has expired, or KafkaJS cannot connect to a leader.
 *
 * A node therefore forwards the writes for partitions that it does not lead. When it stops, it closes each connection
 * between two sends.
 */
import { array, errorCodes, int64, NO_PRODUCER_ID, type produce, type RequestOf } from "@chronik/kafka-protocol";
import { Scope, sleep, type Task } from "@chronik/wal/internal";
import { LEVELS } from "../../../metadata/index.ts";
import { type PeerHandler, peerHandler, peerMessage, peerRequest, sendPeerRequest } from "../../../peers/index.ts";
import type { ConnectionLifetime, RequestContext } from "../../../ports.ts";
import type { ReplicaServices } from "../../services.ts";
import type { Forwarding } from "../ports.ts";
import { Forwarder, NOT_FORWARDED } from "./forwarder.ts";
import { kafkaJsProducerId } from "./recognize.ts";

const PACE_PRODUCERS = peerRequest(
  "paceProducers",
  peerMessage("PaceProducersRequest", { producerIds: array({ of: int64() }) }),
  peerMessage("PaceProducersResponse", {}),
);

/**
 * A producer that has sent nothing for this long after a response is not about to send because of that response. A
 * part of a send can still be lost if an idempotent producer starts it just as the connection closes, or if another
 * producer is compressing it at that moment.
 */
const IDLE_MS = 30;
/** The delay of the responses to a paced producer. It must cover {@link IDLE_MS} and the latency of a close. */
const PACE_MS = 250;
/** How long a stopping node waits for a producer to become idle, before it responds with errors. */
const IDLE_WAIT_MS_MAX = 1000;
/** How long a client has to react to such an error, or to a close. */
const REACTION_MS_MAX = 500;
const POLL_MS = 10;

interface ProducerConnection {
  /** Of the latest request. */
  producerId: number;
  inFlightCount: number;
  respondedMs: number;
  isHalfClosed: boolean;
}

/** The KafkaJS producers that are connected to this node. */
export class KafkaJsProducers {
  readonly paceHandler: PeerHandler;
  readonly #services: ReplicaServices;
  readonly #scope: Scope;
  readonly #forwarder: Forwarder;
  readonly #connections = new Map<ConnectionLifetime, ProducerConnection>();
  #paced = { producerIds: new Set<number>(), untilMs: 0 };
  /** Whether this node is stopping, and has given up waiting for idle connections. */
  #isRedirecting = false;

  constructor(services: ReplicaServices) {
    const { timers, clock } = services.ports;
    this.#services = services;
    this.#scope = new Scope(timers);
    this.#forwarder = new Forwarder(services, this.#scope);
    this.paceHandler = peerHandler(PACE_PRODUCERS, {
      handle: ({ producerIds }, respond) => {
        this.#paced = { producerIds: new Set(producerIds), untilMs: clock.monotonicMs() + IDLE_WAIT_MS_MAX };
        respond({});
      },
    });
  }

  stop(): void {
    this.#scope.close();
  }

  /** Starts a request. Returns null unless it is from KafkaJS. */
  begin(request: RequestOf<typeof produce>, context: RequestContext): Forwarding | null {
    const { image, ports } = this.#services;
    const producerId = kafkaJsProducerId(request, context.apiVersion);
    if (producerId === null || context.connection === undefined) return null;
    if (image().featureLevel < LEVELS.safeDefaults) return null;
    const connection = this.#track(context.connection, producerId);
    connection.inFlightCount++;
    return {
      isForwarding: (topic, partition) => this.#forwarder.has(topic, partition),
      forward: (batch, done) => {
        // After an error, an idempotent producer reuses the batch's sequence numbers. If the batch were in the log, and
        // omitted from the retry, the next one would be taken for a duplicate.
        const willFail = this.#isRedirecting || connection.isHalfClosed;
        if (willFail && producerId !== NO_PRODUCER_ID) return done(NOT_FORWARDED);
        const { acks, transactionalId } = request;
        const { principal, clientHost, listener, clientId } = context;
        // Without idempotence, the batch is written before the error, so that a retry can omit it without a loss.
        this.#forwarder.add({ ...batch, acks, transactionalId, principal, clientHost, listener, clientId }, (result) =>
          done(willFail && result?.errorCode === errorCodes.NONE ? NOT_FORWARDED : result),
        );
      },
      finish: (respond) => {
        const end = () => {
          connection.inFlightCount--;
          connection.respondedMs = ports.clock.monotonicMs();
          respond();
        };
        const { producerIds, untilMs } = this.#paced;
        if (producerIds.has(producerId) && ports.clock.monotonicMs() < untilMs) this.#scope.run(sleep(PACE_MS), end);
        else end();
      },
    };
  }

  /** Makes the producers leave this node, which has handed over its partitions. Without any, it calls back at once. */
  drain(done: () => void): void {
    this.#scope.run(this.#drain(), done);
  }

  *#drain(): Task {
    yield* this.#closeIdle(2 * IDLE_MS);
    this.#requestPacing();
    yield* this.#closeIdle(IDLE_WAIT_MS_MAX - 2 * IDLE_MS);
    this.#isRedirecting = true;
    yield* this.#closeIdle(REACTION_MS_MAX);
  }

  /** Closes connections as they become idle, until the clients have closed them too or the time is over. */
  *#closeIdle(durationMs: number): Task {
    const { clock } = this.#services.ports;
    const deadlineMs = clock.monotonicMs() + durationMs;
    while ((this.#connections.size > 0 || !this.#forwarder.isIdle) && clock.monotonicMs() < deadlineMs) {
      for (const [lifetime, connection] of this.#connections) {
        const { isHalfClosed, inFlightCount, respondedMs } = connection;
        if (isHalfClosed || inFlightCount > 0 || clock.monotonicMs() - respondedMs < IDLE_MS) continue;
        connection.isHalfClosed = true;
        // A request may already be on its way. It is still forwarded, although its response cannot be sent.
        lifetime.halfClose?.();
      }
      yield* sleep(POLL_MS);
    }
  }

  /**
   * A producer that sends in a loop is never idle, and an idempotent one cannot be given an error safely. But if its
   * sends also go to other nodes, it is idle here while those delay their responses. If they do not, an error is safe.
   */
  #requestPacing(): void {
    const { image, ports, options, addressOf } = this.#services;
    const producerIds = Array.from(this.#connections.values(), ({ producerId }) => producerId).filter((id) => id >= 0);
    if (producerIds.length === 0) return;
    const sender = { ...ports, featureLevel: image().featureLevel };
    for (const { nodeId, fenced } of image().nodes.values()) {
      const address = fenced || nodeId === options.nodeId ? undefined : addressOf(nodeId);
      // If a node does not receive this, the producer gets its error at the end of the wait.
      if (address !== undefined) sendPeerRequest(PACE_PRODUCERS, sender, address, { producerIds }, () => {});
    }
  }

  #track(lifetime: ConnectionLifetime, producerId: number): ProducerConnection {
    let connection = this.#connections.get(lifetime);
    if (connection === undefined) {
      connection = { producerId, inFlightCount: 0, respondedMs: 0, isHalfClosed: false };
      if (!lifetime.isOver) this.#connections.set(lifetime, connection);
      lifetime.atEnd.add(() => this.#connections.delete(lifetime));
    }
    connection.producerId = producerId;
    return connection;
  }
}
