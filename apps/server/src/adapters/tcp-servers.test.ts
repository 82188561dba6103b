import { connect, type Socket } from "node:net";
import { networkInterfaces } from "node:os";
import { expect, it } from "vitest";
import { closeServers, openServers } from "./tcp-servers.ts";

const hasIPv6 = Object.values(networkInterfaces()).some((each) => each?.some(({ address }) => address === "::1"));

function responds(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port }, () => resolve(true));
    socket.on("error", () => resolve(false)).on("data", () => {});
  });
}

it.each(["", "0.0.0.0", "::"])("a wildcard host (%j) listens on IPv4 and, if available, IPv6", async (host) => {
  const accept = (socket: Socket) => socket.resume().end();
  const { servers, port } = await openServers({ host, port: 0 }, { what: "test", setting: "none" }, accept);
  expect([await responds("127.0.0.1", port), await responds("::1", port)]).toEqual([true, hasIPv6]);
  await closeServers(servers);
});
