import { dirname, join } from "node:path";
import { type Address, formatAddress, PORT_MAX, ServerError } from "@chronik/common";
import type { NodeConfig } from "../../config/node-config.ts";
import { registryOverride } from "../../config/schema-registry.ts";

/** The port offset between consecutive nodes. */
export const PORT_STEP = 10;

/** The nodes that one `chronik start` runs on a machine. */
export interface MachineLayout {
  /** The first node's configuration, which is the same as if it ran alone. */
  readonly first: NodeConfig;
  /** Whether `log.dirs` is set. If so, the other nodes' directories are inside it. */
  readonly isLogDirSet: boolean;
}

/** Returns the node ids in ascending order. */
export function nodeIdsOf({ first }: MachineLayout): number[] {
  return Array.from({ length: first.nodeCount }, (_, index) => first.nodeId + index);
}

/** Returns a node's data directory. It is not directly in `log.dirs`, where `node-2` could be a partition directory. */
export function dataDirOf({ first, isLogDirSet }: MachineLayout, nodeId: number): string {
  if (nodeId === first.nodeId) return first.dataDir;
  return join(isLogDirSet ? join(first.dataDir, "nodes") : dirname(first.dataDir), `node-${nodeId}`);
}

/**
 * Returns the `name=value` overrides for one node, which take precedence over all other settings.
 *
 * Only the first node bootstraps the cluster or votes, so that a machine failure costs the metadata quorum one vote.
 * The others join as observers and are never promoted.
 */
export function machineNodeOverrides(layout: MachineLayout, nodeId: number, clusterId: string): string[] {
  const { first } = layout;
  const shift = (nodeId - first.nodeId) * PORT_STEP;
  const at = ({ host, port }: Address) => formatAddress({ host, port: port === 0 ? 0 : port + shift });
  const controller = first.broker.nodeConfigs.get("controller.listener.names")?.value ?? "CONTROLLER";
  const listeners = [
    ...first.clientListeners.map(({ name, bind }) => `${name}://${at(bind)}`),
    `${controller}://${at(first.raftListener)}`,
  ];
  const advertised = [
    ...first.clientListeners.map((listener) => `${listener.name}://${at(listener.advertised)}`),
    `${controller}://${at(first.broker.peering.address)}`,
  ];
  return [
    `node.id=${nodeId}`,
    `cluster.id=${clusterId}`,
    `log.dirs=${dataDirOf(layout, nodeId)}`,
    `listeners=${listeners.join(",")}`,
    `advertised.listeners=${advertised.join(",")}`,
    ...(first.adminListener?.port ? [`chronik.admin.port=${first.adminListener.port + shift}`] : []),
    ...(first.schemaRegistry === null ? [] : [registryOverride(first.schemaRegistry, shift)]),
    ...(nodeId === first.nodeId ? [] : joining(first)),
  ];
}

function joining({ voters, broker: { peering } }: NodeConfig): string[] {
  const known = [...voters.values(), ...peering.bootstrapServers, peering.address].map(formatAddress);
  const servers = [...new Set(known)].join(",");
  return [`controller.quorum.bootstrap.servers=${servers}`, "controller.quorum.auto.join.enable=false"];
}

/** @throws ServerError with one line for each reason why the nodes cannot share the machine. */
export function checkMachine(layout: MachineLayout): void {
  const { first } = layout;
  const { nodeId, nodeCount, voters, raftListener, testControls } = first;
  const problems: string[] = [];
  const last = nodeId + nodeCount - 1;
  const others = [...voters.keys()].filter((voter) => voter > nodeId && voter <= last);
  if (others.length > 0) {
    const taken = `${others.length === 1 ? "node" : "nodes"} ${others.join(", ")}`;
    problems.push(
      `this machine runs nodes ${nodeId} to ${last}, but controller.quorum.voters has ${taken} elsewhere; ` +
        "leave gaps between the machines' node.id values, such as 1, 11, 21",
    );
  }
  if (raftListener.port === 0) {
    problems.push("the nodes must be able to find each other; give the controller listener a fixed port in listeners");
  }
  if (testControls) problems.push("test controls support only one node; remove chronik.test.controls and --ephemeral");
  problems.push(...portClashes(layout));
  if (problems.length === 0) return;
  const lines = problems.map((problem) => `chronik.nodes=${nodeCount}: ${problem}`);
  throw new ServerError("INVALID_CONFIGURATION", lines.join("\n"));
}

function portClashes(layout: MachineLayout): string[] {
  const { clientListeners, raftListener, adminListener, schemaRegistry } = layout.first;
  const ports = [...clientListeners.map(({ bind }) => bind.port), raftListener.port, adminListener?.port ?? 0];
  if (schemaRegistry?.isPortOptional === false) ports.push(schemaRegistry.address.port);
  const owners = new Map<number, number>();
  for (const [index, nodeId] of nodeIdsOf(layout).entries()) {
    for (const port of new Set(ports.filter((each) => each !== 0).map((each) => each + index * PORT_STEP))) {
      const owner = owners.get(port);
      if (port > PORT_MAX) return [`node ${nodeId} would have port ${port}, but the maximum is ${PORT_MAX}`];
      if (owner !== undefined) {
        return [`nodes ${owner} and ${nodeId} would both have port ${port}; choose ports that are further apart`];
      }
      owners.set(port, nodeId);
    }
  }
  return [];
}
