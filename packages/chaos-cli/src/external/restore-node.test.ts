import { expect, it } from "vitest";
import type { FaultCommand, UndoCommand } from "./node-control.ts";
import { NotLiveError, restoreNode } from "./restore-node.ts";

interface Case {
  readonly pending?: UndoCommand[];
  readonly fault?: FaultCommand;
  readonly failing?: UndoCommand[];
  readonly mayStillFail?: boolean;
  readonly notReady?: Error;
  /** Whether the node serves clients after these commands. */
  isReady(commands: UndoCommand[]): boolean;
}

async function restore({ pending = [], fault, failing = [], mayStillFail = false, notReady, isReady }: Case) {
  const commands: UndoCommand[] = [];
  const node = {
    pending,
    fault,
    mayStillFail,
    async repair(command: UndoCommand) {
      commands.push(command);
      if (failing.includes(command)) return new Error(`${command} failed`);
      node.pending = node.pending.filter((one) => one !== command);
      return undefined;
    },
  };
  const awaitReady = () =>
    isReady(commands) ? Promise.resolve() : Promise.reject(notReady ?? new Error("not serving"));
  const problem = await restoreNode({ nodeId: 1, node, timeoutMs: 6, awaitReady, onCommand() {}, onFailure() {} });
  return { problem, commands: commands.join(" ") };
}

it("runs nothing for a node that had no fault", async () => {
  expect(await restore({ isReady: () => true })).toEqual({ problem: undefined, commands: "" });
});

it("repeats a start that had no effect", async () => {
  const isReady = (commands: string[]) => commands.lastIndexOf("start") > 0;
  expect(await restore({ pending: ["start"], isReady })).toEqual({
    problem: undefined,
    commands: "start reconnect resume start",
  });
});

it("does not start a node again that responds", async () => {
  const { commands } = await restore({ pending: ["start"], notReady: new NotLiveError(), isReady: () => false });
  expect(commands).toBe("start reconnect resume reconnect resume");
});

it("resumes a node that the command of another has suspended", async () => {
  const result = await restore({ isReady: (commands) => commands.includes("resume") });
  expect(result).toEqual({ problem: undefined, commands: "reconnect resume start" });
});

it("gives the failed start as the reason, and not a resume that was only a precaution", async () => {
  const { problem } = await restore({
    pending: ["start"],
    fault: "kill",
    failing: ["start", "resume"],
    isReady: () => false,
  });
  expect(problem).toBe("start failed; start it yourself");
});

it("says that a start has exited with 0 without effect, and gives the time of all attempts", async () => {
  expect((await restore({ fault: "kill", isReady: () => false })).problem).toBe(
    "the start command exited with code 0, but node 1 did not come up within 0.006 s (not serving); check its log; " +
      "start it yourself",
  );
});

it("advises resuming a suspended node, not starting it", async () => {
  const { problem } = await restore({ pending: ["resume"], fault: "pause", failing: ["resume"], isReady: () => false });
  expect(problem).toBe("resume failed; it may still be suspended, so resume it yourself");
});

it("reports a node that responds, if it may still be cut off or shutting down", async () => {
  expect(await restore({ pending: ["reconnect"], failing: ["reconnect"], isReady: () => true })).toEqual({
    problem: "reconnect failed; it may still be cut off, so reconnect it yourself",
    commands: "reconnect reconnect reconnect",
  });
  expect((await restore({ mayStillFail: true, isReady: () => true })).problem).toContain("may still take effect");
});
