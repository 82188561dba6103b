import {
  type AnyApi,
  apiVersions,
  encodeRequest,
  fetch,
  produce,
  saslAuthenticate,
  saslHandshake,
} from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { EMPTY_IMAGE } from "../../metadata/image.ts";
import type { Credentials, SaslProvider } from "../../ports.ts";
import { RecordingConnection, RecordingLogger } from "../../testing/recording-connection.ts";
import { ManualTurns } from "../../testing/turns.ts";
import { type Handler, handler } from "../dispatch/handler.ts";
import { Session } from "./session.ts";
import { SessionMemory } from "./session-memory.ts";
import { UNAUTHENTICATED_BYTES_MAX, UNAUTHENTICATED_REQUESTS_MAX } from "./unauthenticated-memory.ts";

const KB = 1024;
const MEMORY_BYTES = 1024 * KB;
const READ_BYTES = 64 * KB;
/** Three of these fill the pool. */
const LARGE = fetchOf(300 * KB);
const SMALL = fetchOf(KB);

function request(api: AnyApi, body: unknown, version = 4): Uint8Array {
  const message = { api, version, correlationId: 1, clientId: "test", body };
  const chunks = encodeRequest(message as never);
  const bytes = new Uint8Array(chunks.reduce((sum, chunk) => sum + chunk.byteLength, 0));
  let position = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, position);
    position += chunk.byteLength;
  }
  return bytes;
}

function produceOf(sizeBytes: number): Uint8Array {
  const partitionData = [{ index: 0, records: new Uint8Array(sizeBytes) }];
  return request(produce, { acks: 1, timeoutMs: 1, topicData: [{ name: "t", partitionData }] });
}

/** Builds a fetch for this many bytes of records. */
function fetchOf(sizeBytes: number, maxWaitMs = 1): Uint8Array {
  const waits = { maxWaitMs, minBytes: 1, maxBytes: sizeBytes };
  return request(fetch, { ...waits, isolationLevel: 0, sessionEpoch: 0, topics: [] });
}

/** A node that responds immediately and has small memory pools. */
class Node {
  readonly turns = new ManualTurns();
  readonly memory: SessionMemory;
  mostUsedBytes = 0;
  /** If set, collects the responses to Produce requests instead of sending them. */
  heldResponses: (() => void)[] | null = null;
  #handlers = new Map<number, Handler>([
    [
      produce.key,
      handler(produce, (_request, _context, respond) => {
        const send = () => respond({ responses: [] });
        if (this.heldResponses === null) send();
        else this.heldResponses.push(send);
      }) as unknown as Handler,
    ],
    [
      fetch.key,
      handler(fetch, ({ maxBytes, maxWaitMs }, { responseMemory }, respond) => {
        const response = { partitionIndex: 0, errorCode: 0, highWatermark: 1, abortedTransactions: null };
        const records = new Uint8Array(maxBytes);
        const send = () =>
          respond({ errorCode: 0, sessionId: 0, responses: [{ topic: "t", partitions: [{ ...response, records }] }] });
        const read = () =>
          maxBytes <= responseMemory!.bytesMax ? send() : responseMemory!.wait(send, () => respond(null));
        if (maxWaitMs > 1) this.turns.set(maxWaitMs, read);
        else read();
      }) as unknown as Handler,
    ],
  ]);

  constructor(requestBytesMax = MEMORY_BYTES) {
    this.memory = new SessionMemory({ requestBytesMax, responseBytesMax: MEMORY_BYTES, timers: this.turns });
  }

  accept(connection: RecordingConnection): Session {
    const { turns: timers, memory } = this;
    const logger = new RecordingLogger();
    const authentication = {
      clock: { nowMs: () => 0, monotonicMs: () => 0 },
      credentials: () => ({}) as Credentials,
      metadata: { image: EMPTY_IMAGE, onChange: () => () => {} },
    };
    return new Session({
      connection,
      handlers: this.#handlers,
      requestBytesMax: 1e8,
      timers,
      logger,
      memory,
      authentication,
    });
  }

  /** Lets the clients send until all are paused, then advances the time. */
  run(clients: readonly Client[], ms: number, stepMs = 100): void {
    for (let passedMs = 0; passedMs < ms; passedMs += stepMs) {
      while (clients.map((client) => client.send()).includes(true)) {
        this.mostUsedBytes = Math.max(this.mostUsedBytes, this.memory.requests.used);
        this.turns.endTurn();
      }
      this.turns.advance(stepMs);
    }
  }
}

/** Counts written bytes without storing them. */
class CountingConnection extends RecordingConnection {
  takenBytes = 0;

  override write(): boolean {
    this.writes.push(new Uint8Array(0));
    return this.isWritable;
  }
}

/** Sends requests while its connection is not paused. */
class Client {
  readonly connection = new CountingConnection();
  readonly session: Session;
  authentications = 0;
  #rest: Uint8Array;

  constructor(node: Node, bytes: Uint8Array, sasl?: SaslProvider) {
    if (sasl !== undefined) Object.assign(this.connection, { sasl, authenticated: () => this.authentications++ });
    this.session = node.accept(this.connection);
    this.#rest = bytes;
  }

  get responseCount(): number {
    return this.connection.writes.length;
  }

  get unreadBytes(): number {
    return this.#rest.length;
  }

  ask(bytes: Uint8Array): void {
    this.#rest = bytes;
  }

  send(): boolean {
    if (this.#rest.length === 0 || this.connection.paused || this.connection.closeReason !== null) return false;
    this.session.data(this.#rest.subarray(0, READ_BYTES));
    this.#rest = this.#rest.subarray(READ_BYTES);
    return true;
  }
}

describe("the request memory pool", () => {
  it("serves any number of clients, and a request larger than the pool", () => {
    const node = new Node();
    const clients = Array.from({ length: 40 }, () => new Client(node, produceOf(400 * KB)));
    clients.push(new Client(node, produceOf(3000 * KB)));
    node.run(clients, 5000);
    expect(clients.map(({ responseCount }) => responseCount)).toEqual(clients.map(() => 1));
    expect(node.mostUsedBytes).toBeLessThan(MEMORY_BYTES + 3000 * KB + clients.length * READ_BYTES);
    expect([node.memory.requests.used, node.memory.responses.used]).toEqual([0, 0]);
  });

  it("allocates at most its size in advance for the requests of waiting clients", () => {
    const node = new Node();
    const clients = Array.from({ length: 40 }, () => new Client(node, produceOf(400 * KB)));
    for (const client of clients) client.send();
    const reservedBytes = clients.reduce((sum, { session }) => sum + (session.receiveBuffer()?.length ?? 0), 0);
    expect(reservedBytes).toBeGreaterThan(0);
    expect(reservedBytes).toBeLessThan(MEMORY_BYTES + 400 * KB);
    clients.shift()!.session.closed();
    node.run(clients, 5000);
    expect(clients.map(({ responseCount }) => responseCount)).toEqual(clients.map(() => 1));
    expect(node.memory.requests.reservedBytes).toBe(0);
  });

  it("evicts clients that stall in the middle of a request, while small requests continue", () => {
    const node = new Node();
    const halves = Array.from({ length: 10 }, () => new Client(node, produceOf(400 * KB).subarray(0, 380 * KB)));
    node.run(halves, 100);
    expect(node.memory.requests.isFull).toBe(true);
    const small = new Client(node, produceOf(100));
    node.run([small], 100);
    expect(small.responseCount).toBe(1);
    const whole = Array.from({ length: 10 }, () => new Client(node, produceOf(400 * KB)));
    for (let second = 1; second <= 60; second++) {
      node.run([...halves, ...whole], 1000);
      small.ask(produceOf(100));
      node.run([small], 100);
      expect(small.responseCount).toBe(1 + second);
    }
    expect(whole.map(({ responseCount }) => responseCount)).toEqual(whole.map(() => 1));
    const reasons = halves.flatMap(({ connection }) => connection.closeReason ?? []);
    expect(reasons.length).toBeGreaterThan(0);
    expect(reasons[0]).toContain("queued.max.request.bytes");
    expect(node.memory.requests.isFull).toBe(false);
  });
});

describe("producers that stall in large requests", () => {
  const POOL_BYTES = 4096 * KB;
  const REQUEST = produceOf(900 * KB);
  const STEP_MS = 10;

  /** Sends the first bytes of a request at once, and then the rest in pieces. */
  class PacedClient extends Client {
    #sentBytes: number;
    readonly #pieceBytes: number;

    constructor(node: Node, firstBytes: number, pieceBytes: number) {
      super(node, REQUEST.subarray(0, firstBytes));
      this.#sentBytes = firstBytes;
      this.#pieceBytes = pieceBytes;
    }

    sendPiece(): void {
      const start = this.#sentBytes - this.unreadBytes;
      this.#sentBytes = Math.min(REQUEST.length, this.#sentBytes + this.#pieceBytes);
      this.ask(REQUEST.subarray(start, this.#sentBytes));
    }
  }

  /** A node with producers that send a piece every 100 ms. Each one that the node closes is replaced. */
  class Crowd {
    readonly node = new Node(POOL_BYTES);
    readonly members: PacedClient[];
    readonly #create: () => PacedClient;
    closedCount = 0;

    constructor(count: number, firstBytes: number, pieceBytes: number) {
      this.#create = () => new PacedClient(this.node, firstBytes, pieceBytes);
      this.members = Array.from({ length: count }, this.#create);
    }

    run(others: readonly PacedClient[], ms: number): void {
      for (let passedMs = 0; passedMs < ms; passedMs += STEP_MS) {
        const clients = [...this.members, ...others];
        this.node.run(clients, STEP_MS, STEP_MS);
        if (this.node.turns.nowMs % 100 === 0) for (const client of clients) client.sendPiece();
        for (const [at, { connection }] of this.members.entries()) {
          if (connection.closeReason === null) continue;
          this.members[at] = this.#create();
          this.closedCount++;
        }
      }
    }
  }

  const crowds = [
    { count: 100, firstBytes: 64 * KB, pieceBytes: 0 },
    { count: 100, firstBytes: 800 * KB, pieceBytes: 0 },
    { count: 100, firstBytes: 200 * KB, pieceBytes: 1 },
    { count: 100, firstBytes: 500 * KB, pieceBytes: KB },
    { count: 10, firstBytes: 800 * KB, pieceBytes: 0 },
  ];

  it.each(crowds)("delay a large request by at most 2 s, with bounded memory: %o", (crowd) => {
    const stalled = new Crowd(crowd.count, crowd.firstBytes, crowd.pieceBytes);
    stalled.run([], 100);
    for (let round = 0; round < 2; round++) {
      const healthy = new PacedClient(stalled.node, REQUEST.length, 0);
      stalled.run([healthy], 2000);
      expect([healthy.responseCount, healthy.connection.closeReason]).toEqual([1, null]);
    }
    expect(stalled.node.mostUsedBytes).toBeLessThan(2 * POOL_BYTES + REQUEST.length + crowd.count * READ_BYTES);
  });

  it.each(crowds)("do not starve a client on a slow link: %o", (crowd) => {
    const stalled = new Crowd(crowd.count, crowd.firstBytes, crowd.pieceBytes);
    stalled.run([], 1000);
    const slow = [2 * KB, 30 * KB].map((pieceBytes) => new PacedClient(stalled.node, pieceBytes, pieceBytes));
    stalled.run(slow, 4000);
    expect(slow.map(({ connection }) => connection.closeReason)).toEqual([null, null]);
    expect([slow[0]!.unreadBytes <= 2 * KB, slow[1]!.responseCount]).toEqual([true, 1]);
  });

  it("are not confused with many slow clients, which all get their responses", () => {
    const slow = new Crowd(100, 20 * KB, 20 * KB);
    slow.run([], 30_000);
    expect([slow.closedCount, slow.members.every(({ responseCount }) => responseCount === 1)]).toEqual([0, true]);
    expect(slow.node.mostUsedBytes).toBeLessThan(2 * POOL_BYTES + REQUEST.length + 100 * READ_BYTES);
  });
});

describe("the response memory pool", () => {
  /** Creates clients that fetch and never read. */
  function stalledClients(node: Node, count: number): Client[] {
    const deaf = Array.from({ length: count }, () => new Client(node, LARGE));
    for (const { connection } of deaf) connection.isWritable = false;
    node.run(deaf, 100);
    return deaf;
  }

  it("lets small responses through and keeps a reserve for clients that read", () => {
    const node = new Node();
    const deaf = stalledClients(node, 200);
    expect(deaf.filter(({ responseCount }) => responseCount === 1)).toHaveLength(3);
    const small = new Client(node, SMALL);
    const reader = new Client(node, SMALL);
    node.run([small, reader], 100);
    for (let round = 1; round <= 10; round++) {
      small.ask(SMALL);
      reader.ask(LARGE);
      node.run([small, reader], 100);
      expect([small.responseCount, reader.responseCount]).toEqual([1 + round, 1 + round]);
      node.run(deaf, 4900);
      expect(node.memory.responses.used).toBeLessThan(2 * MEMORY_BYTES);
    }
  });

  it("evicts clients that do not read, and admits waiters one at a time", () => {
    const node = new Node();
    const deaf = stalledClients(node, 6);
    const consumer = new Client(node, LARGE);
    const producer = new Client(node, produceOf(100));
    node.run([consumer, producer], 1000);
    expect([consumer.responseCount, producer.responseCount]).toEqual([0, 1]);
    node.run([consumer], 30_000);
    expect(consumer.responseCount).toBe(1);
    expect(deaf[0]!.connection.closeReason).toContain("queued.max.response.bytes");
    node.run([consumer], 30_000);
    expect([consumer.connection.closeReason, node.memory.responses.isFull]).toEqual([null, false]);
  });

  it("does not evict slow but steady readers while other clients make progress", () => {
    const node = new Node();
    const [slow, ...deaf] = stalledClients(node, 40);
    for (let second = 0; second < 60; second++) {
      slow!.connection.takenBytes += 3 * KB;
      node.run(deaf, 1000);
    }
    expect(slow!.connection.closeReason).toBe(null);
    expect(deaf.filter(({ connection }) => connection.closeReason !== null).length).toBeGreaterThan(5);
  });

  it("evicts a client whose later responses fill the pool while its first fetch waits for memory", () => {
    const node = new Node();
    const blocked = new Client(node, Buffer.concat([fetchOf(300 * KB, 500), LARGE, LARGE, LARGE]));
    node.run([blocked], 1000);
    const other = new Client(node, LARGE);
    node.run([blocked, other], 5000);
    expect([blocked.responseCount, other.responseCount]).toEqual([0, 0]);
    node.run([blocked, other], 6000);
    expect(blocked.connection.closeReason).toContain("pipelined requests behind a fetch");
    expect(other.responseCount).toBe(1);
  });

  it("admits pipelining clients last, and with little memory", () => {
    const node = new Node();
    const many = Buffer.concat(new Array(50).fill(LARGE));
    // The kernel accepts everything written to these clients.
    const ahead = Array.from({ length: 20 }, () => new Client(node, many));
    node.run(ahead, 30_000);
    const responses = () => ahead.reduce((sum, client) => sum + client.responseCount, 0);
    const before = responses();
    const waiting = new Client(node, LARGE);
    node.run([waiting, ...ahead], 100);
    expect(waiting.responseCount).toBe(1);
    node.run(ahead, 60_000);
    expect(responses() - before).toBeGreaterThan(3);
    expect(responses() - before).toBeLessThan(10);
  });

  it("evicts the slowest readers if other clients make no progress", () => {
    const node = new Node();
    const slow = stalledClients(node, 3);
    const consumer = new Client(node, LARGE);
    const pass = (seconds: number, bytes: number) => {
      for (let second = 0; second < seconds; second++) {
        for (const { connection } of slow) connection.takenBytes += bytes;
        node.run([consumer], 1000);
      }
    };
    pass(40, 200 * KB);
    expect([consumer.responseCount, slow.map(({ connection }) => connection.closeReason)]).toEqual([
      0,
      slow.map(() => null),
    ]);
    pass(40, KB);
    expect(consumer.responseCount).toBe(1);
  });
});

describe("unauthenticated connections", () => {
  const sasl: SaslProvider = {
    mechanisms: ["ANY"],
    begin: () => ({
      next: (_message, done) => done({ kind: "signedIn", answer: new Uint8Array(0), principal: "User:alice" }),
    }),
  };
  const credentials = Buffer.concat([
    request(saslHandshake, { mechanism: "ANY" }, 1),
    request(saslAuthenticate, { authBytes: new Uint8Array(2 * KB) }, 1),
  ]);
  const incomplete = produceOf(500 * KB).subarray(0, 499 * KB);
  const countOpen = (clients: Client[]) => clients.filter(({ connection }) => connection.closeReason === null).length;

  it("have a bounded budget of their own, and do not delay a client that authenticates and produces", () => {
    const node = new Node();
    const stalled = Array.from({ length: 70 }, () => new Client(node, incomplete, sasl));
    const client = new Client(node, credentials, sasl);
    node.run([...stalled, client], 100);
    expect([client.authentications, node.mostUsedBytes < 10 * KB]).toEqual([1, true]);
    expect(countOpen(stalled)).toBeLessThanOrEqual(UNAUTHENTICATED_BYTES_MAX / (480 * KB));
    expect(countOpen(stalled)).toBeGreaterThan(20);
    const before = client.responseCount;
    client.ask(produceOf(600 * KB));
    node.run([client], 100);
    expect([client.responseCount - before, client.connection.closeReason]).toEqual([1, null]);
  });

  it("are charged for many tiny reads", () => {
    const { session, connection } = new Client(new Node(), new Uint8Array(0), sasl);
    for (let at = 0; at < 100 * KB; at++) session.data(incomplete.subarray(at, at + 1));
    expect(connection.closeReason).toContain("unauthenticated connections hold more than");
  });

  it("are counted in the shared pools from the moment they authenticate", () => {
    const node = new Node();
    const { requests, responses, unauthenticated } = node.memory;
    const client = new Client(node, Buffer.concat([credentials, incomplete.subarray(0, 10 * KB)]), sasl);
    client.connection.isWritable = false;
    node.run([client], 100);
    expect([requests.used, responses.used > 0]).toEqual([10 * KB, true]);
    expect([unauthenticated.requests.used, unauthenticated.responses.used]).toEqual([0, 0]);
    client.session.closed();
    expect([requests.used, requests.inFlightBytes, responses.used]).toEqual([0, 0, 0]);
  });

  it("get a limited number of responses, which take no shared memory", () => {
    const node = new Node();
    const versions = request(apiVersions, {}, 0);
    const client = new Client(node, Buffer.concat(new Array(UNAUTHENTICATED_REQUESTS_MAX).fill(versions)), sasl);
    client.connection.isWritable = false;
    node.run([client], 100);
    expect([client.responseCount, client.connection.closeReason, node.memory.responses.used]).toEqual([1, null, 0]);
    client.session.drained();
    client.session.data(versions);
    expect(client.connection.closeReason).toBe("the client sent more than 32 requests without authenticating");
  });
});

describe("abandoned requests", () => {
  it("stay charged until their handler responds, so that retries have to wait", () => {
    const node = new Node();
    const held: (() => void)[] = [];
    node.heldResponses = held;
    for (let count = 0; count < 20; count++) {
      const client = new Client(node, produceOf(300 * KB));
      node.run([client], 200);
      client.session.closed();
    }
    expect(held.length).toBeLessThanOrEqual(4);
    expect(node.memory.requests.used).toBeGreaterThan(held.length * 300 * KB);
    for (const send of held) send();
    expect(node.memory.requests).toMatchObject({ used: 0, inFlightBytes: 0 });
  });

  it("of any API stay charged until their handler responds", () => {
    const node = new Node();
    const waiting = fetchOf(KB, 5000);
    const client = new Client(node, waiting);
    node.run([client], 100);
    client.session.closed();
    node.run([], 4000);
    expect(node.memory.requests.used).toBe(waiting.length - 4);
    node.run([], 1000);
    expect(node.memory.requests).toMatchObject({ used: 0, inFlightBytes: 0 });
  });

  it("leave no charge if their handler throws", () => {
    const node = new Node();
    const client = new Client(node, fetchOf(-1));
    node.run([client], 100);
    expect(client.connection.closeReason).toContain("length");
    expect(node.memory.requests).toMatchObject({ used: 0, inFlightBytes: 0 });
  });

  it("leave no charge if they have a response or are malformed", () => {
    const node = new Node();
    const completed = new Client(node, produceOf(KB));
    completed.send();
    completed.session.closed();
    const malformed = produceOf(KB).fill(0x7f, 20, 40);
    node.run([new Client(node, malformed)], 100);
    expect(node.memory.requests).toMatchObject({ used: 0, inFlightBytes: 0 });
  });
});

it("only a queued Produce request keeps the connection of a client that has ended its stream", () => {
  const client = new Client(new Node(), SMALL);
  client.connection.isWritable = false;
  client.session.data(fetchOf(2000 * KB));
  for (let count = 0; count < 3; count++) client.session.data(SMALL);
  expect([client.connection.paused, client.session.framed.hasQueuedProduce]).toEqual([true, false]);
  client.session.data(produceOf(KB));
  expect(client.session.framed.hasQueuedProduce).toBe(true);
});
