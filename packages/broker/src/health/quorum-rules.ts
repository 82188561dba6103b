import type { NodeId } from "@chronik/raft-core";
import { EXPECTED_SIZE, isSuperseded, SUPERSEDED } from "../config/index.ts";
import { command, createFinding, type Finding } from "../finding.ts";
import type { MetadataImage } from "../metadata/index.ts";
import {
  ALL_NODES,
  countMachines,
  expectedSize,
  type MachineNode,
  machineOf,
  missingVoters,
  SAFE_VOTER_COUNT,
} from "../metadata/index.ts";

/** Returns how many more voters can fail before the quorum loses its majority. */
export function toleratedFailures(voters: readonly NodeId[], isUp: (node: NodeId) => boolean): number {
  return Math.max(0, voters.filter(isUp).length - (Math.floor(voters.length / 2) + 1));
}

/** Describes a node that knows no controller. Its metadata cannot change, so it still lists dead nodes as live. */
export function noQuorum(self: NodeId, voters: readonly NodeId[]): Finding {
  return createFinding("noQuorum", {
    isLocal: true,
    message: `node ${self} has lost the metadata quorum: it knows no controller, so its metadata may be outdated`,
    advice: `start or reconnect a majority of the voters (${voters.join(", ")}); an election takes a few seconds`,
  });
}

/** Reports the nodes of a cluster that has the same id but was bootstrapped separately, and what follows from that. */
export function* checkOtherCluster(self: NodeId, others: readonly NodeId[], image: MetadataImage): Iterable<Finding> {
  const advice = 'keep one of them, as in "Two clusters with the same id" of docs/operations/troubleshooting.md';
  if (isSuperseded(image.nodeConfigs.get(ALL_NODES))) {
    const message = `two clusters have the same id, and this is the younger, so it rejects writes (${SUPERSEDED}=true)`;
    yield createFinding("otherCluster", { message, advice });
  }
  if (others.length === 0) return;
  const nodes = `${others.length === 1 ? "node" : "nodes"} ${others.join(", ")}`;
  yield createFinding("otherCluster", {
    isLocal: true,
    message: `two clusters have the same id but different records: node ${self} is in one, ${nodes} in the other`,
    advice,
  });
}

/**
 * Reports a quorum that one failure stops although the cluster has the machines for three voters. On one or two
 * machines no quorum tolerates a failure, so there is nothing to fix.
 */
export function* checkVoters(voters: readonly NodeId[], nodes: readonly MachineNode[]): Iterable<Finding> {
  const voting = voters.map((nodeId) => nodes.find((node) => node.nodeId === nodeId) ?? { nodeId });
  const missing = missingVoters(voting, nodes);
  if (missing.length === 0) return yield* checkVoterSpread(voting);
  const count = voters.length === 1 ? "1 voter" : `${voters.length} voters`;
  yield createFinding("weakQuorum", {
    message: `the metadata quorum has ${count} for ${nodes.length} nodes, so one failure can stop the cluster`,
    advice: `promote nodes until ${SAFE_VOTER_COUNT} machines have a voter`,
    commands: missing.map((nodeId) => command("member", "promote", nodeId)),
  });
}

/** Reports a quorum that the failure of one machine stops because that machine has several of the voters. */
function* checkVoterSpread(voters: readonly MachineNode[]): Iterable<Finding> {
  if (countMachines(voters) < SAFE_VOTER_COUNT) return;
  const onMachineOf = (voter: MachineNode) =>
    voters.filter((other) => machineOf(other) === machineOf(voter)).map(({ nodeId }) => nodeId);
  const crowded = voters.map(onMachineOf).find(({ length }) => 2 * length >= voters.length);
  if (crowded === undefined) return;
  const surplus = voters.filter((voter) => voter.nodeId !== Math.min(...onMachineOf(voter)));
  yield createFinding("weakQuorum", {
    message: `voters ${crowded.join(", ")} run on the same machine, so its failure can stop the cluster`,
    advice: "keep one voter per machine",
    commands: surplus.map(({ nodeId }) => command("member", "demote", nodeId)),
  });
}

/** Reports a cluster that is smaller than it is meant to be, as it is after an import. */
export function* checkSize(image: MetadataImage): Iterable<Finding> {
  const machines = countMachines(image.nodes.values());
  const expected = expectedSize(image);
  if (machines === 0 || machines >= expected) return;
  yield createFinding("missingNodes", {
    message: `the cluster runs on ${machines} of the ${expected} machines in ${EXPECTED_SIZE}, so it lacks redundancy`,
    advice:
      "start the other nodes with chronik start --node-id <id> --cluster-id <cluster id> --join <controller address>, " +
      "or accept the smaller cluster with this command",
    commands: [command("configs", "set", "--cluster", `${EXPECTED_SIZE}=${machines}`)],
  });
}
