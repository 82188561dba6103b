import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { afterEach, beforeEach, expect, it } from "vitest";
import { RecordedOutput } from "../../../test/storage-directory.ts";
import { openDataDir } from "../../data-dir/data-dir.ts";
import { readForkId } from "../../data-dir/fork-id.ts";
import { readMetaProperties } from "../../data-dir/meta-properties.ts";
import { forkCluster } from "./fork.ts";
import { assignForkIds } from "./fork-claims.ts";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "chronik-fork-"));
});
afterEach(() => rmSync(root, { recursive: true }));

async function createDataDir(name: string, nodeId: number, clusterId = "production"): Promise<string> {
  const directory = await openDataDir({ path: join(root, name), nodeId, clusterId });
  await directory.release();
  return directory.path;
}

const fork = (clusterId: string, ...paths: string[]) => forkCluster(paths, { clusterId }, new RecordedOutput());
const clusterIds = (...paths: string[]) => paths.map((path) => readMetaProperties(path)?.clusterId);

it("changes only the cluster id, so that the original configuration no longer opens the directory", async () => {
  const path = await createDataDir("one", 1);
  const before = readMetaProperties(path);
  expect(await fork("drill", path)).toBe(0);
  expect(readMetaProperties(path)).toEqual({ ...before, clusterId: "drill", forkedFrom: "production" });
  await expect(openDataDir({ path, nodeId: 1, clusterId: "production" })).rejects.toMatchObject({
    code: "FOLDER_OF_ANOTHER_CLUSTER",
  });
});

it("asks a user at a terminal, but not with --yes or in a script", async () => {
  const input = Object.assign(new PassThrough().end("n\n"), { isTTY: true });
  const terminal = { input, output: new PassThrough(), isScripted: false };
  const forkAtTerminal = (path: string, flags = {}) =>
    forkCluster([path], { clusterId: "drill", ...flags }, new RecordedOutput(), { terminal });
  const [one, two] = [await createDataDir("one", 1), await createDataDir("two", 2)];
  await expect(forkAtTerminal(one)).rejects.toMatchObject({ code: "CANCELED" });
  expect(String(terminal.output.read())).toContain("one (node 1 of cluster production) to drill? [y/N]");
  expect([...clusterIds(one), readForkId(one, "drill")]).toEqual(["production", undefined]);
  await forkAtTerminal(one, { yes: true });
  terminal.isScripted = true;
  await forkAtTerminal(two);
  expect(clusterIds(one, two)).toEqual(["drill", "drill"]);
});

it("completes an interrupted run, and can be repeated", async () => {
  const [one, two] = [await createDataDir("one", 1), await createDataDir("two", 2)];
  await fork("drill", one);
  writeFileSync(join(two, "meta.properties.tmp"), "version=1\nclus");
  for (let run = 0; run < 2; run++) {
    expect(await fork("drill", one, two)).toBe(0);
    for (const path of [one, two]) {
      expect(readMetaProperties(path)).toMatchObject({ clusterId: "drill", forkedFrom: "production" });
    }
  }
});

it("gives copies with the same cluster id different fork ids, which a repeated run keeps", async () => {
  const paths = [await createDataDir("one", 1), await createDataDir("two", 2), await createDataDir("other", 1)];
  const forkIds = (clusterId = "drill") => paths.map((path) => readForkId(path, clusterId));
  assignForkIds(paths.slice(0, 2), "drill");
  assignForkIds(paths.slice(2), "drill");
  const [first, second, other] = forkIds();
  expect([second, other]).toEqual([first, expect.not.stringMatching(first!)]);
  assignForkIds(paths, "drill");
  expect(forkIds()).toEqual([first, second, other]);
  assignForkIds(paths, "next");
  expect([forkIds()[0], forkIds("next")[0]]).toEqual([undefined, expect.not.stringMatching(first!)]);
  writeFileSync(join(paths[0]!, "fork-id"), "");
  expect(forkIds).toThrow("is corrupt; delete it");
});

it("includes the other nodes of a machine", async () => {
  const [one, two] = [await createDataDir("one", 1), await createDataDir("one/nodes/node-2", 2)];
  await fork("drill", one);
  expect(clusterIds(one, two)).toEqual(["drill", "drill"]);
});

it("changes nothing if a node is running on one of the directories", async () => {
  const one = await createDataDir("one", 1);
  const running = await openDataDir({ path: join(root, "two"), nodeId: 2, clusterId: "production" });
  await expect(fork("drill", one, running.path)).rejects.toThrow("is in use by a running node");
  await running.release();
  expect(clusterIds(one, running.path)).toEqual(["production", "production"]);
});

it("rejects the id of the original cluster, before and after the fork", async () => {
  const path = await createDataDir("one", 1);
  await expect(fork("production", path)).rejects.toThrow("choose a different --cluster-id");
  await fork("drill", path);
  await expect(fork("production", path)).rejects.toThrow("choose a different --cluster-id");
  expect(clusterIds(path)).toEqual(["drill"]);
});

it("rejects directories of different clusters", async () => {
  const [one, two] = [await createDataDir("one", 1), await createDataDir("two", 2, "other")];
  await expect(fork("drill", one, two)).rejects.toThrow("different clusters (production, other)");
  expect(clusterIds(one, two)).toEqual(["production", "other"]);
});

it("rejects a directory that is not a data directory, and leaves it empty", async () => {
  const path = join(root, "empty");
  mkdirSync(path);
  await expect(fork("drill", path)).rejects.toThrow("meta.properties is missing");
  expect(readdirSync(path)).toEqual([]);
});
