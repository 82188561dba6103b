import {
  apiVersions,
  decodeResponse,
  encodeRequest,
  errorCodes,
  heartbeat,
  metadata,
  type RequestMessage,
} from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { RequestContext } from "../../ports.ts";
import { RecordingConnection, RecordingLogger } from "../../testing/recording-connection.ts";
import { ManualTurns } from "../../testing/turns.ts";
import { type Handler, handler } from "../dispatch/handler.ts";
import { apiVersionsHandler } from "../handlers/api-versions.ts";
import { Session } from "./session.ts";

type Respond = (response: { errorCode: number } | null) => void;

/** A session whose Heartbeat requests the test completes. */
function fixture() {
  const connection = new RecordingConnection();
  const logger = new RecordingLogger();
  const turns = new ManualTurns();
  const asked: { groupId: string; context: RequestContext; respond: Respond }[] = [];
  const heartbeatHandler = handler(heartbeat, (request, context, respond) => {
    if (request.groupId === "throw") throw new Error("a bug");
    asked.push({ groupId: request.groupId, context, respond: respond as Respond });
  });
  const handlers = new Map<number, Handler>([[heartbeat.key, heartbeatHandler as unknown as Handler]]);
  const source = { options: { clusterId: "c", nodeId: 1 }, image: () => ({ featureLevel: 1 }) };
  handlers.set(apiVersions.key, apiVersionsHandler(handlers, source) as unknown as Handler);
  const session = new Session({ connection, handlers, requestBytesMax: 1000, timers: turns, logger });
  return { connection, logger, turns, asked, session, handlers };
}

function bytesOf(message: RequestMessage<never>): Uint8Array {
  return Uint8Array.from(encodeRequest(message).flatMap((chunk) => [...chunk]));
}

function beat(correlationId: number, groupId = "g"): Uint8Array {
  const body = { groupId, generationId: 1, memberId: "m" };
  return bytesOf({ api: heartbeat, version: 0, correlationId, clientId: "test", body } as never);
}

function responses(connection: RecordingConnection): { correlationId: number; errorCode: number }[] {
  return connection.frames().map((frame) => {
    const { correlationId, body } = decodeResponse({ api: heartbeat, version: 0, frame });
    return { correlationId, errorCode: body.errorCode };
  });
}

describe("Session", () => {
  it("sends responses in request order, and those of one event loop turn in one write", () => {
    const { connection, turns, asked, session } = fixture();
    session.data(Uint8Array.from([1, 2, 3].flatMap((id) => [...beat(id)])));
    asked[2]!.respond({ errorCode: 3 });
    asked[1]!.respond({ errorCode: 2 });
    turns.endTurn();
    expect(connection.writes).toEqual([]);
    asked[0]!.respond({ errorCode: 1 });
    turns.endTurn();
    expect(connection.writes.length).toBe(1);
    expect(responses(connection)).toEqual([1, 2, 3].map((id) => ({ correlationId: id, errorCode: id })));
  });

  it("skips a request without a response and continues", () => {
    const { connection, turns, asked, session } = fixture();
    session.data(Uint8Array.from([1, 2].flatMap((id) => [...beat(id)])));
    asked[0]!.respond(null);
    asked[1]!.respond({ errorCode: 0 });
    turns.endTurn();
    expect(responses(connection)).toEqual([{ correlationId: 2, errorCode: 0 }]);
  });

  it("stops reading while too many requests are in flight, and resumes when they complete", () => {
    const { connection, turns, asked, session } = fixture();
    for (let id = 0; id < 256; id++) session.data(beat(id));
    expect(connection.paused).toBe(true);
    for (const { respond } of asked) respond({ errorCode: 0 });
    turns.endTurn();
    expect(connection.paused).toBe(false);
    expect(responses(connection).length).toBe(256);
  });

  it("enforces the in-flight limit on requests from a single read, and processes the rest later", () => {
    const { connection, turns, asked, session } = fixture();
    session.data(Uint8Array.from(Array.from({ length: 1000 }, (_, id) => [...beat(id)]).flat()));
    expect([asked.length, connection.paused]).toEqual([256, true]);
    for (let responded = 0; responded < 1000; responded++) {
      asked[responded]!.respond({ errorCode: 0 });
      turns.endTurn();
    }
    expect(responses(connection).map(({ correlationId }) => correlationId)).toEqual(
      Array.from({ length: 1000 }, (_, id) => id),
    );
    expect(connection.paused).toBe(false);
  });

  it("processes no more requests while the client does not read its responses", () => {
    const { connection, turns, asked, session } = fixture();
    connection.isWritable = false;
    session.data(beat(1));
    asked[0]!.respond({ errorCode: 0 });
    turns.endTurn();
    session.data(Uint8Array.from([...beat(2), ...beat(3)]));
    expect(asked.length).toBe(1);
    connection.isWritable = true;
    session.drained();
    expect(asked.length).toBe(3);
  });

  it("ignores trailing bytes after a request, which some clients send", () => {
    const { asked, session } = fixture();
    const longer = Uint8Array.from([...beat(1), 1, 0, 0]);
    longer[3]! += 3;
    session.data(longer);
    expect(asked.length).toBe(1);
  });

  it("stops reading while the client does not read its responses", () => {
    const { connection, turns, asked, session } = fixture();
    connection.isWritable = false;
    session.data(beat(1));
    asked[0]!.respond({ errorCode: 0 });
    turns.endTurn();
    expect(connection.paused).toBe(true);
    session.drained();
    expect(connection.paused).toBe(false);
  });

  it("closes on an unsupported API or version, on garbage, and on an oversized request", () => {
    const notThere = bytesOf({
      api: metadata,
      version: 1,
      correlationId: 1,
      clientId: null,
      body: { topics: null },
    } as never);
    const tooNew = beat(1);
    tooNew[7] = 99;
    const garbage = Uint8Array.of(0, 0, 0, 5, 1, 2, 3, 4, 5);
    const truncated = beat(1).slice();
    truncated[truncated.length - 3] = 0x7f;
    for (const bytes of [notThere, tooNew, garbage, truncated, Uint8Array.of(0x7f, 0, 0, 0)]) {
      const { connection, session, logger } = fixture();
      session.data(bytes);
      expect(connection.closeReason).not.toBeNull();
      expect(logger.lines).toEqual([]);
      session.data(beat(2));
      expect(connection.writes).toEqual([]);
    }
  });

  it("responds to an unknown ApiVersions version in v0, with the supported range", () => {
    const { connection, turns, session } = fixture();
    const body = { clientSoftwareName: "future", clientSoftwareVersion: "9" };
    const request = bytesOf({ api: apiVersions, version: 4, correlationId: 9, clientId: null, body } as never);
    request[7] = 77;
    session.data(request);
    turns.endTurn();
    const { body: respond } = decodeResponse({ api: apiVersions, version: 0, frame: connection.frames()[0]! });
    expect(respond.errorCode).toBe(errorCodes.UNSUPPORTED_VERSION);
    expect(respond.apiKeys).toEqual([{ apiKey: 18, minVersion: 0, maxVersion: apiVersions.versionMax }]);
  });

  it("closes the connection and logs the stack if a handler throws", () => {
    const { connection, session, logger } = fixture();
    session.data(beat(1, "throw"));
    expect(connection.closeReason).toBe("a bug");
    expect(logger.lines).toMatchObject([{ level: "error", fields: { message: "a bug" } }]);
  });

  it("closes if a response cannot be encoded, without throwing into the handler", () => {
    const { connection, session, asked, logger } = fixture();
    session.data(beat(1));
    asked[0]!.respond({ errorCode: 1e9 });
    expect(connection.closeReason).toMatch(/Heartbeat/);
    expect(logger.lines.length).toBe(1);
  });

  it("ignores responses after the client has disconnected", () => {
    const { connection, session, asked, turns } = fixture();
    session.data(beat(1));
    session.closed();
    asked[0]!.respond({ errorCode: 0 });
    turns.endTurn();
    expect(connection.writes).toEqual([]);
  });

  it("lets a handler close the connection of a request that gets no response", () => {
    const { connection, session, asked } = fixture();
    session.data(beat(1));
    asked[0]!.context.close("acks=0 failed");
    expect(connection.closeReason).toBe("acks=0 failed");
  });
});
