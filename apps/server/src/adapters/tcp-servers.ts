import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { type Address, formatAddress, isWildcard, ServerError, systemErrorCode } from "@chronik/common";

/** The listen backlog. Node's default of 511 drops connections during bursts. */
const BACKLOG = 4096;

/** The servers that together listen on one configured address. */
export interface TcpServers {
  readonly servers: readonly Server[];
  /** The requested port, or the ephemeral port that was assigned. */
  readonly port: number;
}

/** Describes an address for error messages. */
export interface AddressPurpose {
  /** The message prefix, such as "Kafka listener PLAINTEXT". */
  readonly what: string;
  /** The setting that changes the address, such as "listeners". */
  readonly setting: string;
}

/**
 * Listens on an address. Sockets start paused. `localhost` binds both loopback addresses, because clients may resolve
 * it to either.
 *
 * @throws ServerError (ADDRESS_NOT_USABLE) if the address cannot be bound.
 */
export async function openServers(
  address: Address,
  purpose: AddressPurpose,
  onSocket: (socket: Socket) => void,
): Promise<TcpServers> {
  const servers: Server[] = [];
  let port = address.port;
  for (const host of hostsOf(address.host)) {
    const server = createServer({ noDelay: true, highWaterMark: SOCKET_BUFFER_BYTES, pauseOnConnect: true }, onSocket);
    try {
      server.listen({ port, backlog: BACKLOG, exclusive: true, ...(host !== undefined && { host }) });
      await once(server, "listening");
      port = (server.address() as AddressInfo).port;
      servers.push(server);
    } catch (error) {
      if (servers.length > 0 && isMissingFamily(error)) continue;
      await closeServers(servers);
      throw listenError(error, { host: address.host, port }, purpose);
    }
  }
  return { servers, port };
}

/** User-space buffer limit of a socket in each direction, in addition to the kernel's buffers. */
const SOCKET_BUFFER_BYTES = 64 * 1024;

/** Stops listening. Resolves when all connections of the servers are closed. */
export async function closeServers(servers: readonly Server[]): Promise<void> {
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
}

/** Converts a bind error into a message that names the setting to change. */
export function listenError(error: unknown, address: Address, { what, setting }: AddressPurpose): ServerError {
  const message = `${what}: ${reason(error, address)}; change ${setting}, or free the address`;
  return new ServerError("ADDRESS_NOT_USABLE", message, { cause: error });
}

function reason(error: unknown, address: Address): string {
  switch (systemErrorCode(error)) {
    case "EADDRINUSE":
      return `port ${address.port} is in use by another process (${formatAddress(address)})`;
    case "EACCES":
      return `this user may not listen on port ${address.port}`;
    case "EADDRNOTAVAIL":
      return `${address.host} is not an address of this machine`;
    case "ENOTFOUND":
    case "EAI_AGAIN":
      return `cannot resolve the host name ${address.host}`;
    default:
      return `cannot listen on ${formatAddress(address)} (${(error as Error).message})`;
  }
}

/** Undefined binds all interfaces on IPv4 and, if available, IPv6, which is what `0.0.0.0` and `::` mean in Java. */
function hostsOf(host: string): readonly (string | undefined)[] {
  if (host === "localhost") return ["127.0.0.1", "::1"];
  return [isWildcard(host) ? undefined : host];
}

/** Returns whether the error means that the machine has no IPv6 loopback. */
function isMissingFamily(error: unknown): boolean {
  return ["EADDRNOTAVAIL", "EAFNOSUPPORT", "EINVAL"].includes(systemErrorCode(error) ?? "");
}
