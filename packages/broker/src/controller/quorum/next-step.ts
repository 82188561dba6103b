/**
 * Computes the leader's next step toward the desired metadata quorum. It is a pure function of the current state, so a
 * new leader simply continues.
 *
 * Each step changes at most one voter, so that the majorities before and after it overlap:
 *
 * - The directory ids of the initial voters are recorded.
 * - A connected node that is not a member becomes a learner: it receives the log but does not vote.
 * - A learner whose desired role is voter is promoted once it has registered and caught up.
 * - If `cluster.expected.size` is at least 3, learners without a desired role are chosen until there are three voters.
 * - A member that returns with another data directory has forgotten its votes. It is removed and re-added as a learner.
 *   For a voter, the desired role and new directory are recorded first, so that it is promoted again.
 * - A learner keeps its desired voter role across a directory change; after `chronik member recover`, all other nodes
 *   return that way.
 * - A node that was removed from the cluster is demoted first, and dropped once it has stopped or had time to. It must
 *   not stop earlier, because its vote may be needed to commit its own demotion.
 *
 * Invariant: no step removes a voter unless the responsive voters form a majority of those that remain.
 */
import { identityOf, isVoter, type MemberChange, membersOf, type NodeId, type Status } from "@chronik/raft-core";
import type { DesiredRole, MetadataImage, SetDesiredRole } from "../../metadata/index.ts";
import { expectedSize, isRemoved, machineOf, missingVoters, SAFE_VOTER_COUNT } from "../../metadata/index.ts";
import { directoryOf } from "./directory-of.ts";

/** A learner within this many entries of the commit index can vote without delaying commits. */
const CAUGHT_UP_ENTRIES = 100;
/** Time for a removed node to learn of its removal from the log and stop. */
const REMOVAL_GRACE_MS = 1000;
/** A disconnected learner that never registered is dropped after this time. */
const GIVE_UP_MS = 10_000;

export interface QuorumView {
  readonly self: NodeId;
  /** The status of this node, the leader. */
  readonly raft: Pick<Status, "configuration" | "commit" | "peers">;
  readonly image: MetadataImage;
  /** The directory ids of this node and its connected peers. */
  readonly connected: ReadonlyMap<NodeId, string>;
  /** How long this leader has seen the member without a registration. */
  unregisteredMs(node: NodeId): number;
}

export type QuorumStep =
  /** `what` and `why` describe the step for the log. */
  | { readonly kind: "change"; readonly changes: readonly MemberChange[]; readonly what: string; readonly why: string }
  | { readonly kind: "propose"; readonly command: SetDesiredRole; readonly what: string; readonly why: string };

/** Returns null if there is nothing to do, or nothing that can be done yet. */
export function nextStep(view: QuorumView): QuorumStep | null {
  const { configuration } = view.raft;
  const members = membersOf(configuration);
  const initialVoters = votersWithoutDirectoryId(view);
  if (initialVoters.length > 0) {
    const what = `the directory ids of nodes ${initialVoters.map(({ node }) => node).join(", ")} are stored`;
    return { kind: "change", changes: initialVoters, what, why: "they are the initial voters" };
  }
  for (const node of members) {
    const step = stepOfMember(view, node);
    if (step !== null) return step;
  }
  for (const [node, directoryId] of view.connected) {
    if (members.includes(node) || isRemoved(view.image, { nodeId: node, directoryId })) continue;
    const what = `node ${node} becomes a learner`;
    return change({ kind: "addLearner", node, identity: directoryId }, what, "it requested to join");
  }
  return stepToExpectedSize(view);
}

/**
 * Skips nodes that have a desired role, so that an operator's demotion is final. Only the first node of a machine is
 * chosen, because the others are dropped when the operator lowers `--nodes`.
 */
function stepToExpectedSize(view: QuorumView): QuorumStep | null {
  const { image, raft } = view;
  if (expectedSize(image) < SAFE_VOTER_COUNT) return null;
  const votes = (node: NodeId) => isVoter(raft.configuration, node) || image.desiredRoles.get(node)?.role === "voter";
  const voters = membersOf(raft.configuration)
    .filter(votes)
    .map((nodeId) => image.nodes.get(nodeId) ?? { nodeId });
  const firstNodes = [...image.nodes.values()].filter((node) => machineOf(node) === node.nodeId);
  const candidates = firstNodes.filter(
    ({ nodeId, directoryId }) => image.desiredRoles.get(nodeId)?.directoryId !== directoryId && isReady(view, nodeId),
  );
  const [nodeId] = missingVoters(voters, candidates);
  if (nodeId === undefined) return null;
  const command = {
    kind: "setDesiredRole",
    nodeId,
    directoryId: image.nodes.get(nodeId)!.directoryId,
    role: "voter",
  } as const;
  const why = "cluster.expected.size requires three voters";
  return { kind: "propose", command, what: `node ${nodeId} is chosen as a voter`, why };
}

/** Initial voters that registered with their current directory, and whose id the configuration still lacks. */
function votersWithoutDirectoryId({ raft, image, connected }: QuorumView): MemberChange[] {
  const { configuration } = raft;
  return membersOf(configuration).flatMap((node): MemberChange[] => {
    const identity = connected.get(node);
    const isUnnamed = identityOf(configuration, node) === undefined;
    if (!isUnnamed || identity === undefined || image.nodes.get(node)?.directoryId !== identity) return [];
    return [{ kind: isVoter(configuration, node) ? "addVoter" : "addLearner", node, identity }];
  });
}

function change(only: MemberChange, what: string, why: string): QuorumStep {
  return { kind: "change", changes: [only], what, why };
}

/** Whether the responsive voters would form a majority without this node. */
export function canSpare({ self, raft }: Pick<QuorumView, "self" | "raft">, node: NodeId): boolean {
  const others = raft.configuration.voters.filter((voter) => voter !== node);
  const responsive = others.filter((voter) => voter === self || raft.peers.get(voter)?.recentActive === true);
  return 2 * responsive.length > others.length;
}

function stepOfMember(view: QuorumView, node: NodeId): QuorumStep | null {
  const { image, connected, raft } = view;
  const directory = directoryOf(raft.configuration, image, node);
  const desired = image.desiredRoles.get(node);
  const presentDirectory = connected.get(node);
  if (desired !== undefined && (directory === undefined || directory === desired.directoryId)) {
    const step = stepToDesiredRole(view, desired);
    if (step !== null) return step;
  }
  if (directory !== undefined && presentDirectory !== undefined && presentDirectory !== directory) {
    return stepOfReturned(view, node, presentDirectory);
  }
  if (
    desired?.role === "voter" &&
    presentDirectory !== undefined &&
    presentDirectory === directory &&
    desired.directoryId !== directory
  ) {
    return toVoteAgain(node, directory, "it was a voter with its previous data directory");
  }
  if (isVoter(raft.configuration, node) || image.nodes.has(node) || presentDirectory !== undefined) return null;
  return view.unregisteredMs(node) < GIVE_UP_MS ? null : removal(view, node, "it disconnected without registering");
}

function stepToDesiredRole(view: QuorumView, { nodeId: node, role }: DesiredRole): QuorumStep | null {
  const { configuration } = view.raft;
  const votes = isVoter(configuration, node);
  if (role === "removed" && !votes) {
    if (view.connected.has(node) && view.unregisteredMs(node) < REMOVAL_GRACE_MS) return null;
    return removal(view, node, "it was removed from the cluster");
  }
  if (role !== "voter" && votes && canSpare(view, node)) {
    return change({ kind: "addLearner", node }, `node ${node} becomes a learner`, "an operator removed its vote");
  }
  if (role !== "voter" || votes || !isReady(view, node)) return null;
  SIMULATION: globalThis.chronikSometimes?.("a learner becomes a voter");
  return change({ kind: "addVoter", node }, `node ${node} becomes a voter`, "it has caught up with the metadata log");
}

function stepOfReturned(view: QuorumView, node: NodeId, directoryId: string): QuorumStep | null {
  const { image, raft } = view;
  if (isRemoved(image, { nodeId: node, directoryId })) return null;
  const why = "it has come back with another data directory";
  const isKept = image.desiredRoles.get(node)?.directoryId === directoryId;
  if (isVoter(raft.configuration, node) && !isKept) {
    return toVoteAgain(node, directoryId, why);
  }
  return removal(view, node, why);
}

function removal(view: QuorumView, node: NodeId, why: string): QuorumStep | null {
  if (isVoter(view.raft.configuration, node) && !canSpare(view, node)) return null;
  SIMULATION: globalThis.chronikSometimes?.("a member leaves the metadata quorum");
  return change({ kind: "remove", node }, `node ${node} leaves`, why);
}

function toVoteAgain(nodeId: NodeId, directoryId: string, why: string): QuorumStep {
  const command = { kind: "setDesiredRole", nodeId, directoryId, role: "voter" } as const;
  return { kind: "propose", command, what: `node ${nodeId} becomes a voter again`, why };
}

/** Whether the learner has caught up and has registered with the directory in the configuration. */
function isReady({ image, raft }: QuorumView, node: NodeId): boolean {
  const peer = raft.peers.get(node);
  const registered = image.nodes.get(node);
  if (peer === undefined || registered === undefined || registered.fenced) return false;
  if (registered.directoryId !== directoryOf(raft.configuration, image, node)) return false;
  return peer.recentActive && peer.state === "replicate" && peer.match + CAUGHT_UP_ENTRIES >= raft.commit;
}
