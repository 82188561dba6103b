import { chmodSync, chownSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { directoryDriver } from "./directory-driver.ts";

const [NODE_USER, OTHER_USER] = [1234, 1235];

/** Creates the backup of nodes that run as another user. */
function fixture() {
  const parent = mkdtempSync(join(tmpdir(), "chronik-store-owner-"));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const root = join(parent, "backup");
  mkdirSync(root);
  chownSync(root, NODE_USER, NODE_USER);
  const put = (key: string) => directoryDriver(root).put(key, { chunks: [] }, new AbortController().signal);
  return { parent, root, put };
}

describe.skipIf(process.geteuid?.() !== 0)("another user's backup (skipped unless run as root)", () => {
  it.each(["holds", "schema-ids"])("gets %s/ and its files with that user as their owner", async (name) => {
    const { root, put } = fixture();
    await put(`${name}/a`);
    for (const path of [".incoming", name, `${name}/a`]) {
      expect(statSync(join(root, path)), path).toMatchObject({ uid: NODE_USER, gid: NODE_USER });
    }
  });

  it.each([0, OTHER_USER])("accepts a hold from that user if user %i owns the directory above it", async (owner) => {
    const { parent, root, put } = fixture();
    chownSync(root, owner, owner);
    for (const path of [parent, root]) chmodSync(path, 0o777);
    const umask = process.umask(0o022);
    process.seteuid!(NODE_USER);
    const results = ["cluster/points/a", "cluster/holds/a"].map(put);
    process.seteuid!(0);
    process.umask(umask);
    expect(await Promise.all(results)).toEqual([true, true]);
  });

  it("gets no directory to which it links", async () => {
    const { parent, root, put } = fixture();
    const other = join(parent, "other");
    mkdirSync(other);
    symlinkSync(other, join(root, "holds"));
    await expect(put("holds/a")).rejects.toThrow("holds");
    expect([statSync(other).uid, readdirSync(other)]).toEqual([0, []]);
  });

  it("is left unchanged by a user who can write to it, but cannot give that user access", async () => {
    const { parent, root, put } = fixture();
    for (const path of [parent, root]) chmodSync(path, 0o777);
    const umask = process.umask(0o022);
    process.seteuid!(OTHER_USER);
    // The driver is synchronous.
    const result = put("holds/a");
    process.seteuid!(0);
    process.umask(umask);
    await expect(result).rejects.toThrow(`run this as user ${NODE_USER} or as root`);
    expect(readdirSync(root)).toEqual([]);
  });
});
