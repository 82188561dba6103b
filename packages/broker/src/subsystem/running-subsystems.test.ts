import { sleep } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import { VirtualTime } from "../metadata/testing/virtual-time.ts";
import type { Lifetime } from "./lifetime.ts";
import { RunningSubsystems } from "./running-subsystems.ts";
import type { Subsystem } from "./subsystem.ts";

function open(...subsystems: Subsystem[]) {
  const time = new VirtualTime();
  const running = new RunningSubsystems(time, { onChange: () => () => {} });
  running.open(subsystems);
  return { running, time };
}

/** Returns a subsystem that records when each of its lifetimes begins and ends. */
function recording(name: string, events: string[]): Subsystem {
  const record = (what: string) => (lifetime: Lifetime) =>
    lifetime.keep({ start: () => events.push(`+${name} ${what}`), stop: () => events.push(`-${name} ${what}`) });
  return { whileOpen: record("open"), whileRegistered: record("registered"), whileController: record("controller") };
}

it("starts subsystems in order, and stops each completely in the reverse order", () => {
  const events: string[] = [];
  const { running } = open(recording("a", events), recording("b", events));
  running.begin("whileController");
  running.begin("whileRegistered");
  expect(events.splice(0).join()).toBe("+a open,+b open,+a controller,+b controller,+a registered,+b registered");
  running.stopAll();
  expect(events.join()).toBe("-b controller,-b registered,-b open,-a controller,-a registered,-a open");
});

it("neither starts nor stops a subsystem again once it has been stopped", () => {
  const events: string[] = [];
  const first = recording("a", events);
  const { running } = open(first, recording("b", events));
  running.stop(first);
  running.begin("whileRegistered");
  running.stopAll();
  running.begin("whileController");
  expect(events.join()).toBe("+a open,+b open,-a open,+b registered,-b registered,-b open");
});

it("cancels a controller's task when the role is lost, and starts a new one when it returns", () => {
  let runs = 0;
  function* duty() {
    for (;;) {
      yield* sleep(100);
      runs++;
    }
  }
  const { running, time } = open({ whileController: (lifetime) => lifetime.run(duty()) });
  for (const expected of [2, 4]) {
    running.begin("whileController");
    time.advance(250);
    running.end("whileController");
    time.advance(1000);
    expect(runs).toBe(expected);
  }
});

it("stops the other components of a lifetime although one throws, and passes the error on", () => {
  const events: string[] = [];
  const { running } = open({
    whileOpen(lifetime) {
      lifetime.onEnd(() => {
        throw new Error("bug");
      });
      lifetime.onEnd(() => events.push("stopped"));
    },
  });
  expect(() => running.stopAll()).toThrow("bug");
  expect(events).toEqual(["stopped"]);
});

it("starts nothing in a lifetime that has ended, and releases what it is given late", () => {
  const events: string[] = [];
  let ended!: Lifetime;
  const { running } = open({
    whileOpen(lifetime) {
      ended = lifetime;
    },
  });
  running.stopAll();
  ended.keep({ start: () => events.push("started"), stop: () => events.push("stopped") });
  ended.onEnd(() => events.push("released"));
  expect(events).toEqual(["released"]);
});
