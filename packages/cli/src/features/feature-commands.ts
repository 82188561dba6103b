import { awaitConfigs, ClientError, type Cluster, changeConfigs, readHealth } from "@chronik/client";
import { updateFeatures } from "@chronik/kafka-protocol";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { DRY_RUN } from "../destructive-change.ts";
import { readMembers } from "../members/members.ts";
import { type Output, printOutcome } from "../output.ts";
import { table } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";
import { HOLD, LEVEL_FEATURE, readHold, readLevels } from "./feature-level.ts";

const CLUSTER = { type: "cluster" } as const;
/** Kafka's upgrade type. */
const UPGRADE = 1;
/** Shorter than the client's request timeout. */
const TIMEOUT_MS = 20_000;

interface NodeLevel {
  readonly nodeId: number;
  readonly state: "up" | "down" | "joining";
  /** Null unless the node is up and its level is known. */
  readonly supportedLevel: number | null;
}

interface Features {
  readonly featureLevel: number;
  readonly held: boolean;
  readonly nodes: readonly NodeLevel[];
}

/** `chronik features describe`. */
export function describeFeatures(flags: CommandFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const features = await readFeatures(cluster);
    const nodes = table(features.nodes, {
      NODE: ({ nodeId }) => nodeId,
      STATE: ({ state }) => state,
      "SUPPORTED LEVEL": ({ supportedLevel }) => supportedLevel ?? "unknown",
    });
    const note = await readUpgradeNote(cluster, features);
    const lines = [summaryOf(features), ...(note === null ? [] : [note.message, note.advice]), ...nodes];
    printOutcome(output, flags, lines, { ...features, pendingUpgrade: note });
    return 0;
  });
}

/** `chronik features hold`. */
export function holdFeatures(flags: CommandFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    // Kafka would store the setting and ignore it.
    await readLevels(cluster, "any");
    await setHold(cluster, "true");
    // Read after the hold is committed, because the level may have been raised just before.
    const { level } = await readLevels(cluster, "any");
    const text = `the feature level is held at ${level} until you run chronik features finalize`;
    printOutcome(output, flags, text, { featureLevel: level, held: true, result: "held" });
    return 0;
  });
}

/** `chronik features finalize`. */
export function finalizeFeatures(flags: CommandFlags & ConfirmFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const { featureLevel: from, held, nodes } = await readFeatures(cluster);
    const to = commonLevel(nodes, from);
    const report = (text: string | string[], result: string) => {
      printOutcome(output, flags, text, { from, to, result });
      return 0;
    };
    if (to === from && !held) return report(`the feature level is already final at ${from}`, "unchanged");
    if (to === from) {
      const state = `the feature level stays at ${from}, and the next upgrade is finalized automatically`;
      if (flags.dryRun) return report([`would end the hold: ${state}`, DRY_RUN], "wouldRelease");
      await confirm(`No node supports a level above ${from}. End the hold?`, flags);
      await setHold(cluster, null);
      return report(`ended the hold: ${state}`, "released");
    }
    const change = `the feature level from ${from} to ${to}`;
    await raiseLevel(cluster, to, { validateOnly: true });
    if (flags.dryRun) return report([`would raise ${change}`, DRY_RUN], "wouldFinalize");
    await confirm(`Raise ${change}? Nodes cannot be downgraded afterward.`, flags);
    await raiseLevel(cluster, to, { validateOnly: false });
    await awaitConfigs(cluster, CLUSTER, [{ name: HOLD, value: null }]);
    return report(`raised ${change}`, "finalized");
  });
}

async function readFeatures(cluster: Cluster): Promise<Features> {
  const held = await readHold(cluster);
  let { level: featureLevel } = await readLevels(cluster, "any");
  const nodes = await Promise.all(
    (await readMembers(cluster)).map(async ({ nodeId, state }): Promise<NodeLevel> => {
      if (state !== "up") return { nodeId, state, supportedLevel: null };
      try {
        const { level, supported } = await readLevels(cluster, nodeId);
        featureLevel = Math.max(featureLevel, level);
        return { nodeId, state, supportedLevel: supported };
      } catch (error) {
        if (!(error instanceof ClientError) || error.code === "REFUSED") throw error;
        return { nodeId, state: "down", supportedLevel: null };
      }
    }),
  );
  return { featureLevel, held, nodes };
}

function summaryOf({ featureLevel, held }: Features): string {
  return `feature level ${featureLevel}, ${held ? "held until you run chronik features finalize" : "not held"}`;
}

/** Returns what an upgraded node reports about an upgrade that is not finalized, or null if there is none. */
async function readUpgradeNote(
  cluster: Cluster,
  { featureLevel, nodes }: Features,
): Promise<{ readonly message: string; readonly advice: string } | null> {
  const [newest] = nodes.toSorted((a, b) => (b.supportedLevel ?? 0) - (a.supportedLevel ?? 0));
  if (newest === undefined || (newest.supportedLevel ?? 0) <= featureLevel) return null;
  const health = await readHealth(cluster, newest.nodeId);
  const finding = health?.findings.find(({ kind }) => kind === "unfinalizedUpgrade");
  if (finding === undefined) return null;
  const commands = finding.commands.map(({ args }) => `: chronik ${args.join(" ")}`).join("");
  return { message: finding.message, advice: finding.advice + commands };
}

/** @throws ClientError unless all nodes are up and support the same level. */
function commonLevel(nodes: readonly NodeLevel[], featureLevel: number): number {
  const reject = (reason: string) => new ClientError("REFUSED", `cannot finalize the upgrade: ${reason}`);
  const highest = Math.max(featureLevel, ...nodes.map(({ supportedLevel }) => supportedLevel ?? 0));
  for (const { nodeId, state, supportedLevel } of nodes) {
    if (state !== "up") throw reject(`node ${nodeId} is ${state}, so its version is unknown; start or remove it first`);
    if ((supportedLevel ?? featureLevel) < highest) {
      throw reject(`node ${nodeId} does not support feature level ${highest}; upgrade it first`);
    }
  }
  return highest;
}

async function setHold(cluster: Cluster, value: "true" | null): Promise<void> {
  await changeConfigs(cluster, CLUSTER, [{ name: HOLD, value }]);
  await awaitConfigs(cluster, CLUSTER, [{ name: HOLD, value }]);
}

async function raiseLevel(cluster: Cluster, level: number, { validateOnly }: { validateOnly: boolean }): Promise<void> {
  const featureUpdates = [{ feature: LEVEL_FEATURE, maxVersionLevel: level, upgradeType: UPGRADE }];
  const body = { featureUpdates, timeoutMs: TIMEOUT_MS, validateOnly };
  const response = await cluster.request(await cluster.controller(), updateFeatures, body, { versionMin: 1 });
  cluster.checkResponse(updateFeatures, "cannot finalize the upgrade", response);
}
