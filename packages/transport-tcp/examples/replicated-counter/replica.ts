import { randomInt } from "node:crypto";
import { resolve } from "node:path";
import { LogMirror, MessageLoop, NO_NODE, type StateMachine } from "@chronik/raft-core";
import { type PeerAddress, TcpPeerNetwork } from "@chronik/transport-tcp";
import { createDurableDirectory, nodePorts } from "@chronik/wal/node";
import { DurableRaftLog } from "@chronik/wal/raft";

/** The voters with which the group was created. Never change this list: use `changeMembership` instead. */
const INITIAL_VOTERS = [1, 2, 3];

/** Starts a node of a Raft group. `peers` has the address of every node. An address does not make it a member. */
export async function startReplica(
  id: number,
  peers: ReadonlyMap<number, PeerAddress>,
  stateMachine: StateMachine,
): Promise<MessageLoop> {
  // The disk. The log locks its directory, so a second process cannot open it.
  const directory = resolve(`data/node-${id}`);
  createDurableDirectory(directory);
  const log = DurableRaftLog.open({
    ...nodePorts,
    directory: resolve(directory, "raft"),
    mirror: new LogMirror(),
    onFailure: exit,
  });

  // The network.
  const network = new TcpPeerNetwork({
    clusterId: "counter",
    nodeId: id,
    listen: peers.get(id)!,
    peers,
    handlers: {
      onRaftMessage: (message) => loop.step(message),
      onConnection({ node, channel, state }) {
        // Messages in flight were probably lost, so a leader has to find out where the peer's log ends.
        if (channel === "raft" && state === "down") loop.reportUnreachable(node);
      },
    },
  });

  // The consensus algorithm, which connects both to the state machine.
  const voters = INITIAL_VOTERS.includes(id) ? INITIAL_VOTERS : []; // Any other node waits until the leader adds it.
  const loop: MessageLoop = new MessageLoop({
    node: { id, voters, random: { below: (bound) => randomInt(bound) } },
    log,
    network: network.raft,
    stateMachine,
    snapshotIntervalEntries: 10, // Far below the defaults, so that you can watch snapshots happen.
    snapshotKeepEntries: 2,
    onLeadership({ leader, term, ready }) {
      if (ready || (leader !== NO_NODE && leader !== id)) console.log(`node ${leader} leads in term ${term}`);
    },
    onFailure: exit,
  });
  loop.start();
  await network.listen();
  network.start();
  setInterval(() => loop.tick(), 100); // A follower calls an election after 10 to 20 ticks without a leader.
  return loop;
}

/** A node whose disk or state machine has failed must not continue. */
function exit(error: Error): never {
  console.error(error);
  process.exit(1);
}
