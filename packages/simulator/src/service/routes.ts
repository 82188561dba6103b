/** Maps the addresses that services are configured with to the simulated servers, and to the ports of processes. */
import { formatAddress } from "@chronik/common";
import type { PeerAddress } from "@chronik/transport-tcp";
import { isLoopback } from "../sandbox/servers.ts";

/** What routing needs to know of one copy of a process. */
interface Instance {
  readonly name: string;
  readonly process: string;
}

export const SERVERS = ["kafka", "postgres", "schemaRegistry"] as const;

/** A port of a process, which any of its instances may serve. */
export interface ProcessPort {
  readonly process: string;
  readonly port: number;
}

export type Route = (typeof SERVERS)[number] | ProcessPort;

const LOOPBACK_PORTS: ReadonlyMap<number, Route> = new Map<number, Route>([
  [9092, "kafka"],
  [5432, "postgres"],
  [8081, "schemaRegistry"],
]);

export class Routes {
  readonly #aliases: ReadonlyMap<string, Route>;
  readonly #instances: readonly Instance[];
  /** The open ports, whose hosts are instances. The one that was used longest ago is first. */
  readonly #open = new Set<PeerAddress>();
  /** The process that has first listened on each port. It stays there while the process is down. */
  readonly #owners = new Map<number, string>();

  constructor(aliases: ReadonlyMap<string, Route>, instances: readonly Instance[]) {
    this.#aliases = aliases;
    this.#instances = instances;
  }

  /** Returns undefined if the address has no other meaning. */
  resolve(address: PeerAddress, caller: Instance): Route | undefined {
    const { host, port } = address;
    const alias = this.#aliases.get(formatAddress(isLoopback(host) ? { host: "localhost", port } : address));
    if (alias !== undefined) return alias;
    if (!isLoopback(host))
      return this.#instances.some(({ process }) => process === host) ? { process: host, port } : undefined;
    const process = this.isOpen({ host: caller.name, port }) ? caller.process : this.#owners.get(port);
    return process === undefined ? LOOPBACK_PORTS.get(port) : { process, port };
  }

  isOpen({ host, port }: PeerAddress): boolean {
    return [...this.#open].some((open) => open.host === host && open.port === port);
  }

  /** Returns the function that closes the port. */
  open({ name, process }: Instance, port: number): () => void {
    const address = { host: name, port };
    this.#open.add(address);
    if (!this.#owners.has(port)) this.#owners.set(port, process);
    return () => this.#open.delete(address);
  }

  /** Returns an open port of the process. Without a port, any will do. */
  find(process: string, port?: number): PeerAddress | undefined {
    const isOwn = (host: string) => this.#instances.some((each) => each.name === host && each.process === process);
    return [...this.#open].find((open) => isOwn(open.host) && open.port === (port ?? open.port));
  }

  /** Takes turns between the instances that listen. If none does, returns an address that refuses the connection. */
  next({ process, port }: ProcessPort): PeerAddress {
    const address = this.find(process, port);
    if (address === undefined) return { host: this.#instances.find((each) => each.process === process)!.name, port };
    this.#open.delete(address);
    this.#open.add(address);
    return address;
  }
}
