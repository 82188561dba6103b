/** The startup sequence of a node. Each step logs one line, and `/readyz` reports the current one. */
import { ForgottenError } from "@chronik/broker";
import { formatAddress } from "@chronik/common";
import { adminUrlOf } from "./admin-url.ts";
import type { Assembly, Opened } from "./assembly.ts";
import { checkCodecs } from "./check-codecs.ts";
import { waitForLeader } from "./leader-wait.ts";
import { listenForPeers, unreachablePeers } from "./peer-network.ts";
import type { NodePorts } from "./ready-message.ts";
import { rejectRollingUpgrade } from "./rolling-upgrade.ts";
import { logStartupWarnings, warnOfTooManyPartitions } from "./startup-warnings.ts";

/** Resolves with the node's ports once it serves clients, or with null if it was stopped first. */
export async function startUp(node: Assembly): Promise<NodePorts | null> {
  checkCodecs();

  // 1. Lock the data directory and reserve the ports, so that a conflict is reported before any work is done.
  let opened = await node.open();
  const { isNew, path, nodeId, clusterId } = opened.directory;
  node.progress.completed(`data directory ${isNew ? "created and locked" : "locked"}: ${path}`, { nodeId, clusterId });

  while (!node.stopping.aborted) {
    try {
      return await joinAndServe(node, opened);
    } catch (error) {
      if (!(error instanceof ForgottenError)) throw error;
      opened = await node.renew(opened, error);
    }
  }
  return null;
}

/** @throws ForgottenError if the data directory lacks state that the cluster expects it to have. */
async function joinAndServe(node: Assembly, opened: Opened): Promise<NodePorts | null> {
  const { progress, logger, files, stopping } = node;
  const { clock, timers, privateNetwork } = node.machine;
  const { config, directory, listeners, raftPort } = opened;
  const forgotten = new AbortController();
  const signal = AbortSignal.any([stopping, forgotten.signal]);
  const { broker, network } = await node.createBroker(opened, (error) => forgotten.abort(error));

  await rejectRollingUpgrade(opened, node.machine.diskOf(directory), network, stopping);

  // Listen before recovery, which may be slow. Peers that lost their disks then see that this node exists and do not
  // bootstrap a new cluster.
  await raftPort.release();
  await listenForPeers(network, config);
  if (stopping.aborted) return null;

  // 2. Recover the journals and open the partition logs.
  const startMs = clock.monotonicMs();
  node.recover(broker, directory);
  const tookMs = Math.round(clock.monotonicMs() - startMs);
  progress.completed("journals recovered, partition logs opened", { tookMs });

  // 3. Start the Raft message loop.
  broker.startRaft();
  const joins = config.voters.size === 0;
  progress.completed("raft message loop started", joins ? { joins } : { voters: [...config.voters.keys()].join(",") });

  // 4. Start receiving messages from peers.
  network.start();
  const address = formatAddress({ host: config.raftListener.host || "0.0.0.0", port: raftPort.port });
  progress.completed(`peer receiver listens on ${address}`);
  logStartupWarnings({ config, peerPort: privateNetwork === undefined ? raftPort.port : null, files }, logger);

  // 5. Wait until the metadata quorum has a leader.
  privateNetwork?.awaitsLeader(config.nodeId, broker);
  await waitForLeader({ broker, unreachablePeers: () => unreachablePeers(network), joins, timers, logger, signal });
  forgotten.signal.throwIfAborted();
  if (stopping.aborted) return null;
  progress.completed("a controller is known");

  // 6. Register the node and apply the cluster metadata.
  await new Promise<void>((resolve) => {
    signal.addEventListener("abort", () => resolve(), { once: true });
    broker.register(listeners.endpoints, resolve);
  });
  forgotten.signal.throwIfAborted();
  if (stopping.aborted) return null;
  node.registered();
  progress.completed("node is registered, its metadata is applied");
  warnOfTooManyPartitions({ config, files }, broker.status()?.partitions.length ?? 0, logger);

  // 7. Open the schema registry and the Kafka listeners.
  await listeners.settings.applied();
  if (node.schemaRegistry !== undefined) await node.schemaRegistry.listen();
  await listeners.listen();
  if (stopping.aborted) return null;
  const ports = node.ports(opened);
  const url = adminUrlOf(config, ports.admin);
  const { peers, admin, schemaRegistryUrl: schemaRegistry } = ports;
  const fields = { peers, admin, ...(url !== null && { console: url }), ...(schemaRegistry && { schemaRegistry }) };
  progress.completed(`Kafka listener opened, node is ready: ${listeners}`, fields);
  return ports;
}
