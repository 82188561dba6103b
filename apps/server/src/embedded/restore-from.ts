import { claimRestore, earlierBackupsOf, findBackup, planRestore, restoreCluster, timeText } from "@chronik/backup";
import { parseStoreUrl, type StoreLocation, withStore } from "@chronik/backup/node";
import { nodeDecompression } from "@chronik/common/compression";
import { realPrefixOf } from "../data-dir/real-path.ts";
import { WITHOUT_EXPIRATION } from "./configs.ts";
import { formatValue, invalid } from "./controls/control-error.ts";
import { expectOptions } from "./controls/known-options.ts";
import type { ConfigValues } from "./member.ts";
import { timeOf, warnOnce } from "./start-options.ts";
import type { StorageLocation } from "./storage.ts";
import type { BackupSource } from "./types.ts";

/** The defaults of a restored node. The original's ACLs would lock the test out. */
export const FOR_RESTORED_NODE: ConfigValues = {
  ...WITHOUT_EXPIRATION,
  "authorizer.class.name": "",
  "chronik.allow.anonymous": true,
};

/** Settings that could make the node ignore the restored data, or use the original cluster's files or nodes. */
const FIXED_CONFIGS = [
  "log.dirs",
  "log.dir",
  "journal.dir",
  "node.id",
  "broker.id",
  "cluster.id",
  "controller.quorum.voters",
  "controller.quorum.bootstrap.servers",
];

/** Fills the empty data directory of node 1 from a backup, which it only reads. */
export async function restoreFrom(
  from: BackupSource,
  configs: ConfigValues,
  { machine, dataDir }: StorageLocation,
): Promise<void> {
  // The general message would repeat the URL, which may contain a secret.
  if (typeof from === "string" || from instanceof URL)
    throw invalid("from takes an object, as in from: { url } or from: { brokers, topics }");
  if (from?.url === undefined) throw invalid("from needs either the url of a backup, or the brokers of a cluster");
  expectOptions("from", from);
  const { url, at, topics } = from;
  const location = parseStoreUrl(typeof url === "string" || url instanceof URL ? String(url) : "");
  if ("problem" in location) throw invalid(`from.url ${location.problem}`);
  expectSeparate(location, configs);
  if (topics !== undefined && !(Array.isArray(topics) && topics.every((topic) => typeof topic === "string"))) {
    throw invalid(`from.topics must be an array of topic names, not ${formatValue(topics)}`);
  }
  const atMs = at === undefined ? undefined : timeOf("from.at", at);
  const directory = await machine.openDirectory({ path: dataDir, nodeId: 1, clusterId: null });
  try {
    await withStore(location, async (store, run) => {
      const plan = await run(planRestore(await run(findBackup(store)), { atMs, topics }));
      await run(earlierBackupsOf(plan, false));
      if (plan.skipped.length > 0) {
        warnOnce(`from uses the restore point of ${timeText(plan.name.timeMs)}, because the newer ones are partial`);
      }
      const node = { nodeId: 1, directoryId: directory.directoryId, incarnation: machine.random.uuid() };
      const own = new Set(Object.keys(configs).map((name) => name.replace(/\.(hours|minutes)$/, ".ms")));
      const isOverridden = (name: string) => own.has(name);
      const { clock, random } = machine;
      // A test that is killed could not release a hold.
      const claims = await run(claimRestore(plan, { clusterId: directory.clusterId, host: null, clock, random }));
      const target = { disk: machine.diskOf(directory), dataDir, node, claims, clock, isOverridden, isTestNode: true };
      const storage = { journal: machine.storage?.journal, decompression: nodeDecompression };
      // The directory is temporary, so it need not survive a power failure.
      await run(restoreCluster(plan, { ...target, ...storage, sync: (done) => done(null) }));
    });
  } finally {
    await directory.release();
  }
}

/** Rejects settings that would make the test node interfere with the original cluster or its backup. */
function expectSeparate(source: StoreLocation, configs: ConfigValues): void {
  const fixed = FIXED_CONFIGS.filter((name) => Object.hasOwn(configs, name));
  if (fixed.length > 0) {
    throw invalid(
      `from starts node 1 of a new cluster in a temporary directory; remove ${fixed.join(" and ")} from configs`,
    );
  }
  const target = parseStoreUrl(String(configs["remote.storage.url"] ?? ""));
  if ("problem" in target) return;
  const from = prefixOf(source);
  const to = prefixOf(target);
  if (from.startsWith(to) || to.startsWith(from)) {
    throw invalid("the node would write beside the backup in from.url; remove or change remote.storage.url in configs");
  }
}

/**
 * Normalizes a location, so that two can be compared. It leaves out the S3 endpoint, because one server can have
 * several names.
 */
function prefixOf(location: StoreLocation): string {
  return location.kind === "s3" ? `s3://${location.bucket}/${location.prefix}` : realPrefixOf(location.path);
}
