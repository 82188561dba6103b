import { randomUUID } from "node:crypto";
import type { BrokerNode } from "@chronik/broker";
import type { Address } from "@chronik/common";
import { privateSockets } from "@chronik/security";
import { nodeSockets, type Sockets } from "@chronik/transport-tcp";
import type { PrivateNetwork } from "../node/machine.ts";
import { HOST } from "./configs.ts";
import { FirstElection } from "./first-election.ts";

/** An address at which connections always fail. */
const NOWHERE: Address = { host: HOST, port: 0 };
const CONTROLLER_PORT = 9093;

/**
 * Connects the nodes of one in-process cluster. Nodes address each other by virtual host names that only this object
 * resolves. A restarted or forked cluster therefore finds its own nodes immediately, whatever their ports are, and
 * never reaches another cluster that uses the same names.
 */
export class ClusterNetwork implements PrivateNetwork {
  readonly id = randomUUID();
  readonly #ports = new Map<string, number>();
  readonly #election = new FirstElection();
  readonly #secureSockets = privateSockets();

  sockets(isSecure: boolean): Sockets {
    const base = isSecure ? this.#secureSockets : nodeSockets;
    return {
      connect: ({ host }) => {
        const port = this.#ports.get(host);
        return base.connect(port === undefined ? NOWHERE : { host: HOST, port });
      },
      listen: (address, handlers) => base.listen(address, handlers),
    };
  }

  /** @param port The port of the node's controller listener. */
  add(nodeId: number, port: number): void {
    this.#ports.set(virtualAddressOf(nodeId).host, port);
  }

  awaitsLeader(nodeId: number, broker: BrokerNode): void {
    this.#election.join(nodeId, broker, this.#ports.size);
  }
}

/** Returns the virtual address by which peers reach a node. */
export function virtualAddressOf(nodeId: number): Address {
  return { host: `node-${nodeId}`, port: CONTROLLER_PORT };
}
