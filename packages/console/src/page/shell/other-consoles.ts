import type { ConsoleList } from "../../api.ts";

type Consoles = ConsoleList["consoles"];

/** Maximum number of links. */
const OFFERED_MAX = 4;

/**
 * Returns the consoles of other nodes that the browser can be expected to reach. That requires that it has reached this
 * node at the node's own address. Any other address belongs to a proxy, a load balancer or a port mapping, behind which
 * the addresses of the nodes mean nothing.
 */
export function otherConsoles(consoles: Consoles, nodeId: number, page: URL): Consoles {
  const known = consoles.map((each) => ({ ...each, at: new URL(each.url) }));
  const own = known.find((each) => each.nodeId === nodeId);
  if (own === undefined || endpointOf(own.at) !== endpointOf(page)) return [];
  // Containers can all have the same address, each in its own network.
  const isUnique = (url: URL) => known.filter(({ at }) => endpointOf(at) === endpointOf(url)).length === 1;
  return known
    .filter((each) => each !== own && isUnique(each.at) && isLoopback(each.at) === isLoopback(page))
    .slice(0, OFFERED_MAX)
    .map(({ nodeId: id, url }) => ({ nodeId: id, url }));
}

function endpointOf(url: URL): string {
  const host = url.hostname === "localhost" ? "127.0.0.1" : url.hostname;
  return `${url.protocol}//${host}:${url.port}${new URL(".", url).pathname}`;
}

function isLoopback({ hostname }: URL): boolean {
  return /^(localhost|\[::1\]|127(\.\d+){3})$/.test(hostname);
}
