/**
 * The leader's side of a membership change. It keeps no state: the node on which the change was requested repeats its
 * request, and each one takes the next step from the current configuration. A change therefore survives a change of
 * leader, and repeating it never demotes a voter.
 */
import type { MemberChange, MembershipRefusal, MessageLoop } from "@chronik/raft-core";
import { type Member, membersIn, type NodeId, type Peer, recordedAddress } from "./members.ts";

/** Before a removal, only the voters that have responded within this many ticks count as reachable. */
export const CONTACT_TICKS_MAX = 2;

export type Goal =
  | { readonly action: "add" | "replace"; readonly peer: Peer; readonly isCaughtUp: boolean }
  | {
      readonly action: "remove";
      readonly id: NodeId;
      readonly force: boolean;
      /**
       * A voter counts as reachable only if it has stored the log up to this index. One with a full or hung disk still
       * responds to heartbeats, but a group that needs it could not even commit the removal.
       */
      readonly storedIndexMin: number;
    };

export interface StepRequest {
  readonly kind: "membership";
  readonly group: number;
  readonly goal: Goal;
  /** Set if the node asks for itself, so that no member has checked its address. */
  readonly isOwn?: true;
}

export interface StepResponse {
  /** `noQuorum` can be transient after an election. `rejected` is final. */
  readonly result: "changed" | "waiting" | "noQuorum" | "rejected";
  readonly reason: string;
  /** The leader's commit index, which a learner must reach to be promoted. */
  readonly commit: number;
}

/** Whether the members are as the goal wants them. */
export function isReached(members: readonly Member[], goal: Goal): boolean {
  if (goal.action === "remove") return members.every(({ id }) => id !== goal.id);
  const { id, storage, address } = goal.peer;
  const [member, ...others] = members.filter((each) => each.id === id);
  if (others.length > 0 || member?.storage !== storage || member.address !== address) return false;
  return goal.peer.isReadReplica ? member.isReadReplica === true : member.isVoter;
}

export function takeStep(loop: MessageLoop, goal: Goal): StepResponse {
  const { configuration, ready, commit, peers, id } = loop.status();
  const respond = (result: StepResponse["result"], reason: string): StepResponse => ({ result, reason, commit });
  if (!ready) return respond("waiting", "the group has no leader");
  const members = membersIn(configuration);
  if (isReached(members, goal)) return respond("waiting", "the change is not committed yet");
  const changes = nextChanges(members, goal);
  if (typeof changes === "string") return respond("rejected", changes);
  if (changes.length === 0) return respond("waiting", "the new node is a learner, and has not caught up");
  if (goal.action === "remove" && !goal.force) {
    const remaining = members.filter((member) => member.isVoter && member.id !== goal.id);
    const isReachable = ({ storage }: Member): boolean => {
      if (storage === id) return true;
      const { ticksSinceContact, match } = peers.get(storage)!;
      return ticksSinceContact <= CONTACT_TICKS_MAX && match >= goal.storedIndexMin;
    };
    const isMinority = remaining.filter(isReachable).length * 2 <= remaining.length;
    if (remaining.length > 0 && isMinority) return respond(...describe("noQuorum"));
  }
  const change = loop.changeMembership(changes, "auto", { force: goal.action === "remove" && goal.force });
  return change.ok ? respond("changed", "the change is not committed yet") : respond(...describe(change.reason));
}

/** Returns the next changes, none while a learner catches up, or why the goal is rejected. */
function nextChanges(members: readonly Member[], goal: Goal): MemberChange[] | string {
  const remove = ({ storage }: Member): MemberChange => ({ kind: "remove", node: storage });
  if (goal.action === "remove") return members.filter(({ id }) => id === goal.id).map(remove);
  const { peer } = goal;
  const former = members.filter(({ id, storage }) => id === peer.id && storage !== peer.storage);
  if (peer.isReadReplica && members.some(({ id, isVoter }) => id === peer.id && isVoter)) {
    return `node ${peer.id} is a voter; remove it before you add it as a read replica`;
  }
  if (goal.action === "add" && former.some(({ isVoter, isReadReplica }) => isVoter || isReadReplica)) {
    const advice = `if its data is lost, call replace(${JSON.stringify(peer.id)}); otherwise choose another id`;
    return `node ${peer.id} is already a member, with other data than the node at ${peer.address}; ${advice}`;
  }
  const member = members.find(({ storage }) => storage === peer.storage);
  const target = { node: peer.storage, address: recordedAddress(peer) };
  // A read replica, too, is a plain learner until it has caught up.
  if (member === undefined) {
    return [{ kind: "addLearner", ...target, address: recordedAddress({ ...peer, isReadReplica: false }) }];
  }
  const kind = peer.isReadReplica ? "addLearner" : "addVoter";
  // One change promotes the new storage and removes the old one, so the number of voters never differs.
  return member.isVoter || goal.isCaughtUp ? [{ kind, ...target }, ...former.map(remove)] : [];
}

function describe(refusal: MembershipRefusal): [StepResponse["result"], string] {
  if (refusal === "invalid") return ["rejected", "the last voter cannot be removed"];
  if (refusal !== "noQuorum") return ["waiting", "another change or a change of leader is in progress"];
  return [
    "noQuorum",
    "the reachable voters would not be a majority; first remove or repair the nodes that are down or behind",
  ];
}
