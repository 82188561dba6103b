/** Finds a missing ACL on groups or transactional ids, which a scenario would notice only after its first faults. */
import { randomBytes } from "node:crypto";
import { deleteGroups, endTxn, errorInfo, heartbeat } from "@chronik/kafka-protocol";
import { Brokers } from "../brokers.ts";
import { SetupError } from "../failure.ts";
import type { PortableScenario } from "../scenario/scenario.ts";
import type { ClusterFile } from "./cluster-file.ts";
import { METADATA_MS_MAX } from "./discovery.ts";

/**
 * Sends requests for a name that does not exist, so they change nothing. A broker authorizes a request before it looks
 * up the name or its coordinator, so any broker will do, and any other error means that the permission is granted.
 *
 * @throws SetupError that names the permissions to grant.
 */
export async function checkPermissions(
  { uses = ["groups"] }: PortableScenario,
  { file, bootstrapServers }: { readonly file: ClusterFile; readonly bootstrapServers: readonly string[] },
): Promise<void> {
  const brokers = new Brokers({ bootstrapServers, commandConfig: file.commandConfig });
  const name = `${file.prefix}acl-check-${randomBytes(8).toString("hex")}`;
  const options = { timeoutMs: METADATA_MS_MAX };
  const probes = {
    groups: async () => [
      await brokers.requestAny(heartbeat, { groupId: name, generationId: 1, memberId: name }, options),
      ...(await brokers.requestAny(deleteGroups, { groupsNames: [name] }, options)).results,
    ],
    "transactional ids": async () => {
      const body = { transactionalId: name, producerId: 0, producerEpoch: 0, committed: false };
      return [await brokers.requestAny(endTxn, body, options)];
    },
  };
  const denials = new Map<string, string>();
  try {
    for (const kind of uses) {
      const errors = (await probes[kind]()).map(({ errorCode }) => errorInfo(errorCode)?.name);
      const denial = errors.find((error) => error?.endsWith("_AUTHORIZATION_FAILED"));
      if (denial !== undefined) denials.set(kind, denial);
    }
  } finally {
    brokers.close();
  }
  if (denials.size === 0) return;
  throw new SetupError(
    `the user lacks a permission (${[...denials.values()].join(", ")}); grant it All on the ` +
      `${[...denials.keys()].join(" and ")} that start with ${file.prefix}`,
  );
}
