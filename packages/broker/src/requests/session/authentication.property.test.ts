import { type AnyApi, encodeRequest, heartbeat, saslAuthenticate, saslHandshake } from "@chronik/kafka-protocol";
import fc from "fast-check";
import { expect, it } from "vitest";
import { EMPTY_IMAGE } from "../../metadata/image.ts";
import type { SaslProvider } from "../../ports.ts";
import { RecordingConnection, RecordingLogger } from "../../testing/recording-connection.ts";
import { ManualTurns } from "../../testing/turns.ts";
import { type Handler, handler } from "../dispatch/handler.ts";
import { Session } from "./session.ts";

const KEY = "open sesame";
const sasl: SaslProvider = {
  mechanisms: ["WORD"],
  begin: () => ({
    next(message, done) {
      const isRight = new TextDecoder().decode(message) === KEY;
      const response = new Uint8Array(0);
      done(isRight ? { kind: "signedIn", answer: response, principal: "User:ali" } : { kind: "refused", reason: "no" });
    },
  }),
};

function frame(api: AnyApi, version: number, body: object): number[] {
  const chunks = encodeRequest({ api, version, correlationId: 1, clientId: null, body });
  return chunks.flatMap((chunk) => [...chunk]);
}

const observed = (word: string) => [...new TextEncoder().encode(word)];
const wrong = fc.constantFrom("", "open", `${KEY} `);
const request = fc.oneof(
  fc.constant(frame(heartbeat, 0, { groupId: "g", generationId: 1, memberId: "m" })),
  fc.constantFrom(0, 1).map((version) => frame(saslHandshake, version, { mechanism: "WORD" })),
  wrong.map((word) => frame(saslAuthenticate, 2, { authBytes: Uint8Array.from(observed(word)) })),
  wrong.map((word) => [0, 0, 0, word.length, ...observed(word)]),
  fc.array(fc.nat(255), { maxLength: 12 }).map((bytes) => [0, 0, 0, bytes.length, ...bytes]),
);

it("no handler sees a request from an unauthenticated client, whatever it sends and however it is split", () => {
  const property = fc.property(
    fc.array(request, { maxLength: 6 }),
    fc.integer({ min: 1, max: 50 }),
    (requests, step) => {
      const handled: string[] = [];
      const beat = handler(heartbeat, (_request, { principal }) => void handled.push(principal)) as unknown as Handler;
      const connection = new RecordingConnection({ sasl });
      const [logger, timers] = [new RecordingLogger(), new ManualTurns()];
      const clock = { nowMs: () => timers.nowMs, monotonicMs: () => timers.nowMs };
      const credentials = () => ({ scram: () => undefined, delegationToken: () => undefined });
      const handlers = new Map([[heartbeat.key, beat]]);
      const tools = { clock, credentials, metadata: { image: EMPTY_IMAGE, onChange: () => () => {} } };
      const options = { connection, handlers, requestBytesMax: 1000, timers, logger, authentication: tools };
      const session = new Session(options);
      const bytes = Uint8Array.from(requests.flat());
      for (let at = 0; at < bytes.length; at += step) {
        session.data(bytes.slice(at, at + step));
        timers.endTurn();
      }
      expect([handled, logger.lines]).toEqual([[], []]);
    },
  );
  fc.assert(property);
});
