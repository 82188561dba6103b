import { ClientError, type Cluster, readConfigs, within } from "@chronik/client";
import { formatAddress, isLoopback, isWildcard } from "@chronik/common";
import type { ConsoleList } from "../../api.ts";
import type { ApiRequest } from "./api-request.ts";
import { clusterOperations } from "./authorized-operations.ts";

/** How long a live node may take to respond. */
const TIMEOUT_MS = 3000;

/** `GET consoles` */
export async function listConsoles({ cluster }: ApiRequest): Promise<ConsoleList> {
  if (!(await clusterOperations(cluster))("DESCRIBE_CONFIGS")) return { consoles: [] };
  const { brokers } = await cluster.describe([]);
  const isOneMachine = brokers.every(({ host }) => host === brokers[0]!.host);
  const consoles = await Promise.all(
    brokers.map(async ({ nodeId, host }) => {
      const url = await findUrl(cluster, nodeId, host);
      // Another machine's loopback address would lead to the viewer's own machine.
      const isUsable = url !== null && (isOneMachine || isLoopback(host) || !isLoopback(url.host));
      const link = isUsable ? URL.parse(`${url.scheme}://${formatAddress(url)}/`) : null;
      return link === null ? [] : [{ nodeId, url: link.href }];
    }),
  );
  return { consoles: consoles.flat().sort((a, b) => a.nodeId - b.nodeId) };
}

/** Returns null if the node does not respond, has no admin port, or has let the system choose that port. */
async function findUrl(cluster: Cluster, id: number, advertisedHost: string) {
  const configs = await within(TIMEOUT_MS, readConfigs(cluster, { type: "broker", id })).catch((error) => {
    if (error instanceof ClientError) return [];
    throw error;
  });
  const setting = (name: string) => configs.find((each) => each.name === name);
  const port = setting("chronik.admin.port");
  const isChosenBySystem = port?.source === "default" && /:0(,|$)/.test(setting("listeners")?.value ?? "");
  if (!Number(port?.value) || isChosenBySystem) return null;
  const bound = setting("chronik.admin.host")?.value ?? "";
  return {
    scheme: setting("chronik.admin.ssl")?.value === "true" ? "https" : "http",
    host: isWildcard(bound) ? advertisedHost : bound,
    port: Number(port!.value),
  };
}
