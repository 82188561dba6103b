import { int32, ProtocolError } from "@chronik/kafka-protocol";
import { expect, test, vi } from "vitest";
import { LEVELS } from "../metadata/index.ts";
import type { PeerNetwork } from "../ports.ts";
import { ManualTurns } from "../testing/turns.ts";
import { type PeerHandler, peerDispatcher, peerHandler } from "./handlers.ts";
import { peerMessage, RAW_BYTES } from "./messages.ts";
import { sendPeerRequest } from "./send.ts";
import { peerRequest } from "./table.ts";

const ADDRESS = { host: "node", port: 1 };
const number = peerMessage("Number", { value: int32() });
const DOUBLE = peerRequest("traffic", number, number);
const ECHO = peerRequest("deadLetters", RAW_BYTES, RAW_BYTES);
const double = peerHandler(DOUBLE, { handle: ({ value }, respond) => respond({ value: 2 * value }) });

function networkTo(...handlers: PeerHandler[]) {
  const dispatch = peerDispatcher(handlers);
  return { ask: vi.fn<PeerNetwork["ask"]>((_, request, done) => dispatch(request, done)) };
}

test("a request reaches the handler of its kind, with the options of its row", () => {
  const network = networkTo(peerHandler(ECHO, { timers: new ManualTurns(), handle: () => {} }), double);
  const done = vi.fn();
  sendPeerRequest(DOUBLE, { network }, ADDRESS, { value: 21 }, done);
  expect(done).toHaveBeenCalledExactlyOnceWith({ value: 42 });
  expect(network.ask.mock.calls[0]![3]).toEqual({ moreFollow: true, timeoutMs: 2000 });
});

test("an empty request, an unknown kind and a malformed body get no response", () => {
  const [handle, onMalformed, respond] = [vi.fn(), vi.fn(), vi.fn()];
  const dispatch = peerDispatcher([peerHandler(DOUBLE, { handle, onMalformed })]);
  for (const bytes of [[], [255], [DOUBLE.kind, 1]]) dispatch(Uint8Array.from(bytes), respond);
  expect(onMalformed).toHaveBeenCalledExactlyOnceWith(expect.any(ProtocolError), expect.any(Function));
  expect(handle).not.toHaveBeenCalled();
  expect(respond).not.toHaveBeenCalled();
});

test("a kind cannot have two handlers", () => {
  expect(() => peerDispatcher([double, double])).toThrow("the peer request of kind 11 has two handlers");
});

test("a request is not sent below its feature level", () => {
  const network = networkTo(double);
  const done = vi.fn();
  const request = { ...DOUBLE, level: LEVELS.safeDefaults };
  sendPeerRequest(request, { network, featureLevel: LEVELS.oldest }, ADDRESS, { value: 1 }, done);
  expect(done).toHaveBeenCalledExactlyOnceWith(new Error("the peer request traffic requires feature level 27"));
  expect(network.ask).not.toHaveBeenCalled();
  // @ts-expect-error The sender must pass the current level.
  sendPeerRequest(request, { network }, ADDRESS, { value: 1 }, done);
});

test("a large request and its response travel in parts", () => {
  const network = networkTo(peerHandler(ECHO, { timers: new ManualTurns(), handle: (body, respond) => respond(body) }));
  const body = new Uint8Array(2_500_000).map((_, index) => index % 251);
  const done = vi.fn();
  sendPeerRequest(ECHO, { network, random: { uuid: () => "1".repeat(32) } }, ADDRESS, body, done);
  expect(Buffer.compare(done.mock.calls[0]![0], body)).toBe(0);
  expect(network.ask).toHaveBeenCalledTimes(5);
});
