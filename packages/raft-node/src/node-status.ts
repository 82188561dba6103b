import { type MessageLoop, NO_NODE } from "@chronik/raft-core";
import type { Bootstrap } from "./bootstrap.ts";
import type { Calls } from "./calls.ts";
import type { Discovery } from "./discovery.ts";
import { describeStalledLog } from "./failures.ts";
import { compareIds, type Member, membersIn } from "./members.ts";
import type { NodeSettings } from "./options.ts";
import type { Ports } from "./ports.ts";
import type { Replica } from "./replica.ts";
import type { MemberInfo, MemberStatus, NodeState, NodeStatus } from "./status.ts";

/** The parts of a node that its status describes. */
export interface NodeParts {
  readonly settings: NodeSettings;
  readonly ports: Ports;
  readonly loop: MessageLoop;
  readonly calls: Calls;
  readonly replica: Replica;
  readonly discovery: Discovery;
  readonly bootstrap: Bootstrap;
  readonly joiner: { readonly waitingFor: string };
  readonly comparison: { readonly isUnverified: boolean };
  readonly divergence: { readonly problem: string | null };
  readonly submitter: { readonly pendingBytes: number; readonly isOverloaded: boolean };
  readonly store: { readonly bytesReceived: number; readonly spaceProblem: string | null };
  readonly log: { readonly isStalled: boolean };
  readonly backlog: { readonly isFull: boolean };
  readonly end: { readonly state: NodeState; readonly message: string } | null;
}

export function statusOf(parts: NodeParts): NodeStatus {
  const { settings, ports, loop, discovery, end } = parts;
  const { leader, term, commit, applied, snapshotIndex, ready } = loop.status();
  const state = stateOf(parts);
  return {
    id: settings.id,
    address: settings.address,
    state,
    isLeader: state === "leader" && ready && parts.divergence.problem === null,
    leader: end === null ? (discovery.peerOf(leader)?.id ?? null) : null,
    term,
    version: applied === 0 ? null : parts.replica.state.version,
    problem: problemOf(parts) ?? describeUnfinishedChange(parts) ?? describeUnverifiedState(parts),
    members: memberStatuses(parts),
    commitIndex: commit,
    appliedIndex: applied,
    snapshotIndex,
    appliedCommands: parts.replica.state.commands,
    pendingCalls: parts.calls.size,
    pendingBytes: parts.submitter.pendingBytes,
    bytesSent: ports.network.bytesSent,
    snapshotBytesReceived: parts.store.bytesReceived,
  };
}

export function memberInfos({ discovery, replica }: NodeParts): MemberInfo[] {
  return byId(discovery.members).map((member) => infoOf(member, replica));
}

/** Returns how to make this node a voter if it is a learner, and otherwise null. Only a pending call promotes it. */
export function describeUnfinishedChange({ settings, discovery, joiner }: NodeParts): string | null {
  const { self, members } = discovery;
  if (self === undefined || roleOf(self) !== "learner") return null;
  if (settings.seeds.length > 0) return `this node has not finished joining: ${joiner.waitingFor}`;
  const action = members.some((member) => member.id === settings.id && roleOf(member) !== "learner")
    ? "replace"
    : "add";
  const call = `${action}(${JSON.stringify(settings.id)}, "${settings.address}")`;
  return `this node is a learner, and does not vote. Unless ${call} is still running, call it again on a member`;
}

export function diskProblemOf({ ports, log, store }: NodeParts): string | null {
  return log.isStalled ? describeStalledLog(ports.storage) : store.spaceProblem;
}

/** Returns why the node cannot serve calls now, or null. */
export function problemOf(parts: NodeParts): string | null {
  const { settings, ports, loop, discovery, bootstrap, replica, end } = parts;
  const { leader, lastIndex, applied, snapshotIndex } = loop.status();
  if (end !== null) return end.message;
  const problem = diskProblemOf(parts) ?? parts.divergence.problem;
  if (problem !== null) return problem;
  if (bootstrap.isPending) return `this node is in no group yet: ${bootstrap.waitingFor}`;
  const { dataLoss } = discovery;
  if (dataLoss !== null) return dataLoss;
  if (stateOf(parts) === "joining") {
    if (leader !== NO_NODE || (lastIndex === 0 && discovery.foundGroup === "invited")) {
      return "this node has not received the group's state yet";
    }
    if (settings.seeds.length > 0) return `this node has not joined a group yet: ${parts.joiner.waitingFor}`;
    return `this node is not a member; call add(${JSON.stringify(settings.id)}, "${settings.address}") on a member`;
  }
  const busyMs = performance.now() - (replica.activity?.sinceMs ?? Number.POSITIVE_INFINITY);
  if (busyMs > settings.electionTimeoutMs) {
    return `${replica.activity!.what} has been running for ${Math.round(busyMs)} ms, and commands wait for it`;
  }
  if (applied < snapshotIndex) return "this node is restoring its state";
  if (parts.submitter.isOverloaded || parts.backlog.isFull) return "the state machine or the disk cannot keep up";
  if (leader === NO_NODE) return describeMissingLeader(parts);
  // The leader's messages arrive on its own connection, which can work although this node's does not.
  if (leader === ports.storage.storageId || ports.network.isConnected(leader)) return null;
  return "this node has no connection to the leader";
}

function describeUnverifiedState({ comparison }: NodeParts): string | null {
  return comparison.isUnverified ? "this node has rebuilt its state, and is comparing it with the others" : null;
}

function describeMissingLeader(parts: NodeParts): string {
  const members = memberStatuses(parts);
  const absent = members.filter(({ connected, role }) => !connected && role === "voter");
  const reasons = absent.map(({ id, address }) =>
    parts.discovery.isEmptied(id) || members.some((other) => other.id === id && other.connected)
      ? `node ${id} has a new directory, and does not vote until replace(${JSON.stringify(id)}) has succeeded`
      : `this node has no connection to node ${id} at ${address}`,
  );
  return ["the group has no leader", ...reasons].join("; ");
}

export function explainTimeout(parts: NodeParts): string {
  const { applied, commit } = parts.loop.basicStatus();
  const backlog = `the state machine has applied only ${applied} of ${commit} committed log entries`;
  return (
    problemOf(parts) ??
    describeUnverifiedState(parts) ??
    (applied < commit ? backlog : "the leader did not commit or confirm the call in time")
  );
}

function stateOf({ ports, loop, bootstrap, end }: NodeParts): NodeState {
  if (end !== null) return end.state;
  if (bootstrap.isPending) return "bootstrapping";
  const { role, configuration } = loop.status();
  if (role !== "follower") return role === "leader" ? "leader" : "candidate";
  const self = membersIn(configuration).find(({ storage }) => storage === ports.storage.storageId);
  return self === undefined ? "joining" : self.isVoter ? "follower" : self.isReadReplica ? "replica" : "learner";
}

function memberStatuses({ ports, loop, discovery, replica }: NodeParts): MemberStatus[] {
  const { role, commit, peers, configuration } = loop.status();
  return byId(membersIn(configuration)).map((member) => ({
    ...infoOf(member, replica),
    connected: member.storage === ports.storage.storageId || ports.network.isConnected(member.storage),
    lag: role === "leader" ? Math.max(0, commit - (peers.get(member.storage)?.match ?? commit)) : null,
    version: discovery.versionOf(member.storage),
  }));
}

function infoOf(member: Member, { state }: Replica): MemberInfo {
  const metadata = state.metadata.get(member.storage) ?? {};
  const info = { id: member.id, address: member.address, role: roleOf(member) };
  return Object.keys(metadata).length === 0 ? info : { ...info, metadata: { ...metadata } };
}

function roleOf({ isVoter, isReadReplica }: Member): MemberInfo["role"] {
  return isVoter ? "voter" : isReadReplica ? "replica" : "learner";
}

function byId(members: readonly Member[]): Member[] {
  return members.toSorted((one, other) => compareIds(one.id, other.id) || Number(other.isVoter) - Number(one.isVoter));
}
