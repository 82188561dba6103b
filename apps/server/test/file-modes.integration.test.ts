/**
 * What other users of the machine can read in the directories that an operator has created.
 *
 * @module-tag long
 */
import * as fs from "node:fs";
import { basename, join } from "node:path";
import { beforeEach, describe, expect, onTestFinished } from "vitest";
import { backUp, spawn, start, test } from "./backup-fixture.ts";
import { KafkaSample } from "./kafka-sample.ts";

const OTHERS = { read: 0o4, enter: 0o1 };

/** Returns the files that a user who is neither the owner nor in the group can read. */
function exposed(path: string): string[] {
  const stats = fs.statSync(path);
  if (!stats.isDirectory()) return stats.isFile() && stats.mode & OTHERS.read ? [basename(path)] : [];
  return stats.mode & OTHERS.enter ? fs.readdirSync(path).flatMap((name) => exposed(join(path, name))) : [];
}

/** Gives a directory's contents the modes that earlier releases wrote. */
function openUp(path: string, mode: number): void {
  for (const name of fs.readdirSync(path, { recursive: true, encoding: "utf8" })) {
    fs.chmodSync(join(path, name), fs.statSync(join(path, name)).isDirectory() ? 0o755 : 0o644);
  }
  fs.chmodSync(path, mode);
}

beforeEach(() => {
  const umask = process.umask(0o022);
  return () => void process.umask(umask);
});

// A node treats a directory with the sticky bit like one that it does not own.
describe.skipIf(process.platform === "win32").for([
  { kind: "its own", mode: 0o755 },
  { kind: "a shared", mode: 0o1777 },
])("in $kind directory (skipped on Windows)", ({ mode }) => {
  const create = (path: string) => {
    fs.mkdirSync(path, { recursive: true });
    fs.chmodSync(path, mode);
    return path;
  };

  test("a node closes new and earlier files, and leaves the umask alone", async ({ cwd, bucket }) => {
    const directories = [join(cwd, "data"), join(cwd, "journals", "node-1"), bucket.path].map(create);
    const configs = { ...bucket.configs, "journal.dir": join(cwd, "journals") };
    for (const name of ["earlier", "later"]) {
      const node = await start({ dataDir: directories[0]!, configs, topics: [{ name, records: ["secret"] }] });
      await backUp(node);
      await node.close();
      expect(directories.flatMap(exposed)).toEqual([]);
      for (const path of directories) openUp(path, mode);
    }
    expect(process.umask(0o022)).toBe(0o022);
  });

  test("restore, fork and the repair commands leave nothing open", async ({ cwd, bucket, kafka }) => {
    await backUp(kafka);
    const data = create(join(cwd, "data"));
    for (const command of [
      `restore --from ${bucket.url} --data data`,
      "fork data --cluster-id AAAAAAAAQACAAAAAAAAAAQ",
      "journal reset data --raft --yes",
    ]) {
      expect(await spawn(cwd, command), command).toMatchObject({ code: 0 });
      expect(exposed(data), command).toEqual([]);
      openUp(data, mode);
    }
  });

  test("an import leaves nothing open, and does not change the modes of the files that it links", async ({ cwd }) => {
    const kafka = new KafkaSample();
    onTestFinished(() => kafka.remove());
    fs.chmodSync(kafka.path, 0o755);
    const before = exposed(kafka.path);
    const data = create(join(cwd, "data"));
    expect(await spawn(cwd, `import ${kafka.path} --data data --yes`)).toMatchObject({ code: 0 });
    expect(exposed(data)).toEqual([]);
    await (await start({ dataDir: data })).close();
    expect([exposed(data), exposed(kafka.path)]).toEqual([[], before]);
  });
});

test.skipIf(process.platform === "win32")("a mistaken path keeps its mode (skipped on Windows)", async ({ cwd }) => {
  fs.mkdirSync(join(cwd, "home", "documents"), { recursive: true });
  await expect(start({ dataDir: join(cwd, "home") })).rejects.toThrow("is not a data directory");
  expect(fs.statSync(join(cwd, "home")).mode & 0o777).toBe(0o755);
});

test.skipIf(process.geteuid?.() !== 0)("root cannot repair another user's files (needs root)", async ({ cwd }) => {
  await (await start({ dataDir: join(cwd, "data") })).close();
  fs.chownSync(join(cwd, "data", "meta.properties"), 1234, 1234);
  const result = await spawn(cwd, "journal reset data --raft --yes");
  expect(result).toEqual({ code: 1, output: expect.stringContaining("sudo -u '#1234'") });
});
