/** Upgrades groups of `@chronik/raft-node`. A node that fails or reports a divergence ends the check. */
import { setTimeout as sleep } from "node:timers/promises";
import type { NodeStatus } from "../../../../packages/raft-node/src/index.ts";
import { until } from "../../../raft-node/until.ts";
import { during, expectSame } from "../expect.ts";
import type { Trial } from "../release-cluster.ts";
import { type Code, type Ending, Group, type Member } from "./group.ts";
import { Journal } from "./journal.ts";

/** Stops all nodes under load, when each has a snapshot and a log after it, and starts them with the current code. */
export function openRaftDirectories(trial: Trial, ending: Ending): Promise<void> {
  return withOldGroup(trial, async (group, journal) => {
    await journal.writeDuring(async () => {
      await journal.write(100);
      await Promise.all(group.members.map((member) => group.stop(member, ending)));
      await Promise.all(group.members.map((member) => group.install(member, "current")));
      await journal.check();
    });
  });
}

export function upgradeRaftGroup(trial: Trial, leading: Code): Promise<void> {
  return withOldGroup(trial, (group, journal) => {
    const restart = async (member: Member, code: Code, ending: Ending): Promise<void> => {
      await group.stop(member, ending);
      await group.install(member, code);
      await journal.check();
    };
    /** Returns an old node, which is the leader only if no other is left. */
    const nextOld = async (): Promise<Member> => {
      const leader = await group.leader();
      return group.members.find((member) => member !== leader && group.codeOf(member) === "old") ?? leader;
    };
    return journal.writeDuring(async () => {
      await during("upgrading the first node", async () => restart(await nextOld(), "current", "closed"));
      if (leading === "old") await during("using newer features", () => requireAdviceToUpgrade(group));
      await during("changing the members", () =>
        until("a change of members without an election", group.signal, () => changeMembers(group, journal, leading)),
      );
      await during("upgrading the second node and rolling it back", async () => {
        const second = await nextOld();
        for (const ending of ["closed", "killed"] as const) {
          await restart(second, "current", ending);
          await second.process.call("snapshot");
          await journal.write(20);
          await restart(second, "old", ending);
        }
        await restart(second, "current", "closed");
      });
      await during("upgrading the last node", async () => {
        await group.elect(leading);
        await journal.check();
        expectSame("the members with metadata", (await statusesOf(group)).map(countMetadata), [0, 0, 0]);
        await restart(await nextOld(), "current", "closed");
      });
    });
  });
}

/** Creates a group with the release, runs `upgrade`, and checks that the group then has the current features. */
async function withOldGroup(trial: Trial, upgrade: (group: Group, journal: Journal) => Promise<void>): Promise<void> {
  await using group = new Group(trial);
  const journal = new Journal(group);
  try {
    await group.bootstrap();
    await journal.write(100);
    await journal.check();
    await Promise.all(group.members.map((member) => member.process.call("snapshot")));
    await upgrade(group, journal);
    await until("all nodes to show the metadata of all members", group.signal, async () =>
      (await statusesOf(group)).every((status) => countMetadata(status) === group.members.length),
    );
    await awaitComparisons(group, journal);
    await journal.check();
  } catch (error) {
    // The exit of a node explains the errors that follow it.
    throw group.signal.aborted ? group.signal.reason : error;
  }
}

/** The features that need the current code on other nodes must name that as the reason why they do not work. */
async function requireAdviceToUpgrade(group: Group): Promise<void> {
  const advice = "upgrade @chronik/raft-node on";
  const upgraded = group.members.find((member) => group.codeOf(member) === "current")!;
  await until("transferLeadership to ask for an upgrade", group.signal, async () => {
    await group.elect("old");
    // After an election, the call may succeed or fail for another reason.
    const outcome = await upgraded.process.call("transferLeadership").then(String, (error: Error) => error.message);
    return outcome.includes(advice);
  });
  const joining = await group.startNewNodeWith("current", [upgraded.options.address]);
  await until("a node with seeds to ask for an upgrade", group.signal, async () =>
    (await joining.process.call("status")).problem?.includes(advice),
  );
  await group.discard(joining);
}

/**
 * Adds, replaces and removes a node whose code differs from the leader's, so that it restores the other code's
 * snapshots. Returns false if there was an election, because they may then have come from another node.
 */
async function changeMembers(group: Group, journal: Journal, leading: Code): Promise<boolean> {
  const leader = await group.elect(leading);
  const { term } = await leader.process.call("status");
  const caller = group.members.find((member) => group.codeOf(member) !== leading)!;
  const added = await group.startNewNodeWith(group.codeOf(caller));
  const { id } = added.options;
  const join = async (what: string, call: () => Promise<unknown>): Promise<void> => {
    await leader.process.call("snapshot");
    await group.retry(what, call);
    await journal.check();
    const { snapshotBytesReceived } = await added.process.call("status");
    expectSame(`whether node ${id} has received a snapshot after ${what}`, snapshotBytesReceived > 0, true);
  };
  await join("add", () => caller.process.call("add", added.options));
  await group.destroyDisk(added);
  await group.restart(added);
  await join("replace", () => caller.process.call("replace", id));
  await group.retry("remove", () => caller.process.call("remove", id));
  await group.discard(added);
  return (await leader.process.call("status")).term === term;
}

/**
 * Gives the nodes the time to report a divergence. If a command is followed by a log entry that no client has caused,
 * that entry starts a comparison of the states. The next one starts five election timeouts later.
 */
async function awaitComparisons(group: Group, journal: Journal): Promise<void> {
  const commitIndex = async (): Promise<number> =>
    Math.max(...(await statusesOf(group)).map((status) => status.commitIndex));
  for (let round = 0; round < 2; round++) {
    await until("a comparison of the states", group.signal, async () => {
      await journal.write(1);
      const before = await commitIndex();
      await sleep(500);
      return (await commitIndex()) > before;
    });
  }
}

function statusesOf(group: Group): Promise<NodeStatus[]> {
  return Promise.all(group.members.map((member) => member.process.call("status")));
}

function countMetadata({ members }: NodeStatus): number {
  return members.filter((member) => member.metadata !== undefined).length;
}
