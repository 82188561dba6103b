import { EventEmitter } from "node:events";
import { expect, it } from "vitest";
import { onStopSignals, SAME_REQUEST_MS } from "./stop-signals.ts";

function listen(hasTerminal = true) {
  const source = new EventEmitter();
  const events: string[] = [];
  let nowMs = 5;
  onStopSignals({
    source,
    hasTerminal,
    nowMs: () => nowMs,
    onStop: (signal) => events.push(`stop ${signal}`),
    onForce: (signal) => events.push(`force ${signal}`),
  });
  const send = (signal: string, afterMs = 0) => {
    nowMs += afterMs;
    source.emit(signal, signal);
  };
  return { events, send };
}

it.each(["SIGINT", "SIGTERM", "SIGHUP"])("%s requests a stop", (signal) => {
  const { events, send } = listen();
  send(signal);
  expect(events).toEqual([`stop ${signal}`]);
});

it("SIGHUP is ignored without a terminal, as under nohup", () => {
  const { events, send } = listen(false);
  send("SIGHUP");
  expect(events).toEqual([]);
  send("SIGTERM", SAME_REQUEST_MS);
  expect(events).toEqual(["stop SIGTERM"]);
});

it("a Ctrl-C that is delivered several times counts once", () => {
  const { events, send } = listen();
  send("SIGINT");
  send("SIGINT", 10);
  send("SIGTERM", 400);
  expect(events).toEqual(["stop SIGINT"]);
});

it("another signal a second later forces an exit", () => {
  const { events, send } = listen();
  send("SIGINT");
  send("SIGINT", SAME_REQUEST_MS);
  expect(events).toEqual(["stop SIGINT", "force SIGINT"]);
});
