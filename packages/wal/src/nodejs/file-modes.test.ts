import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { restrictDirectory } from "./file-modes.ts";
import { nodeDisk } from "./node-disk.ts";

const NODE_USER = 1234;
const ENTRIES = ["orders-0", ".events-0", "checkpoint", ".git", "lost+found"];

let root: string;
let umask: number;
const modeOf = (name = "") => fs.statSync(join(root, name)).mode & 0o7777;

describe.skipIf(process.platform === "win32")("file modes (skipped on Windows)", () => {
  beforeEach(() => {
    umask = process.umask(0o022);
    root = fs.mkdtempSync(join(tmpdir(), "chronik-modes-"));
    for (const name of ENTRIES) {
      if (name === "checkpoint") fs.writeFileSync(join(root, name), "");
      else fs.mkdirSync(join(root, name));
    }
    fs.writeFileSync(join(root, "orders-0", "segment"), "");
  });
  afterEach(() => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
    process.umask(umask);
    fs.rmSync(root, { recursive: true });
  });

  it.each([
    ["755", "700"],
    ["771", "770"],
    ["2775", "2770"],
    ["777", "770"],
    ["750", "750"],
  ])("changes a directory from %s to %s, without listing it", (before, after) => {
    fs.chmodSync(root, before);
    vi.spyOn(fs, "readdirSync");
    syncBuiltinESMExports();
    expect(restrictDirectory(root)).toEqual([]);
    expect(modeOf().toString(8)).toBe(after);
    expect(fs.readdirSync).not.toHaveBeenCalled();
  });

  it("closes only the entries of a shared directory, and follows no link", () => {
    fs.chmodSync(root, 0o1777);
    fs.symlinkSync(join(root, ".git"), join(root, "link"));
    expect(restrictDirectory(root)).toEqual([]);
    expect(["", ...ENTRIES, "orders-0/segment"].map(modeOf)).toEqual([
      0o1777, 0o750, 0o750, 0o640, 0o755, 0o755, 0o644,
    ]);
  });

  it("creates files and directories that others cannot read, whatever the umask", () => {
    process.umask(0);
    nodeDisk.makeFolder(join(root, "new"));
    nodeDisk.open(join(root, "file"), "create").close();
    expect(["new", "file"].map(modeOf)).toEqual([0o770, 0o660]);
  });

  it.each([null, "EPERM", "ENOTSUP"])("reports what stays open on a file system without modes (error: %s)", (code) => {
    fs.chmodSync(root, 0o755);
    vi.spyOn(fs, "fchmodSync").mockImplementation(() => {
      if (code !== null) throw Object.assign(new Error(code), { code });
    });
    syncBuiltinESMExports();
    expect(restrictDirectory(root).sort()).toEqual(
      ENTRIES.slice(0, 3)
        .map((name) => join(root, name))
        .sort(),
    );
  });

  describe.skipIf(process.geteuid?.() !== 0)("with several users (skipped unless run as root)", () => {
    it("closes its own entries in a directory of its group, and reports those of others", () => {
      fs.chmodSync(root, 0o2775);
      for (const name of ["orders-0", ".events-0"]) fs.chownSync(join(root, name), NODE_USER, 0);
      process.seteuid!(NODE_USER);
      try {
        expect(restrictDirectory(root)).toEqual([join(root, "checkpoint")]);
      } finally {
        process.seteuid!(0);
      }
      expect(["", "orders-0", ".events-0"].map(modeOf)).toEqual([0o2775, 0o750, 0o750]);
    });

    it("does not lock a third user out of a directory that everyone may write", () => {
      fs.chownSync(root, NODE_USER, NODE_USER);
      fs.chmodSync(root, 0o777);
      restrictDirectory(root);
      expect(["", "orders-0"].map(modeOf)).toEqual([0o777, 0o750]);
    });
  });
});
