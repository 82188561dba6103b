import type { Disk, DiskFile } from "../ports.ts";

/** The test runner functions that the suite needs. Compatible with Vitest, Jest and `node:test`. */
export interface TestRunner {
  readonly describe: (name: string, body: () => void) => void;
  readonly test: (name: string, body: () => void | Promise<void>) => void;
}

/** A `Disk` adapter and a directory on it, for one test of {@link diskCompliance}. */
export interface DiskUnderTest {
  readonly disk: Disk;
  /** Absolute path of an existing, empty directory used only by this test. */
  readonly folder: string;
  /** Lets callbacks run until the condition holds. */
  readonly until: (condition: () => boolean) => void | Promise<void>;
  readonly dispose?: () => void | Promise<void>;
}

/**
 * Registers the tests that every {@link Disk} must pass. They cover what the journal and the logs rely on, except
 * behavior under power failure.
 */
export function diskCompliance(runner: TestRunner, makeDisk: () => DiskUnderTest | Promise<DiskUnderTest>): void {
  const { describe } = runner;
  const test = (name: string, body: (rig: DiskUnderTest) => void | Promise<void>) =>
    runner.test(name, async () => {
      const rig = await makeDisk();
      try {
        await body(rig);
      } finally {
        await rig.dispose?.();
      }
    });
  describe("files", () => fileTests(test));
  describe("durability", () => durabilityTests(test));
  describe("directories", () => directoryTests(test));
}

type RigTest = (name: string, body: (rig: DiskUnderTest) => void | Promise<void>) => void;

function fileTests(test: RigTest): void {
  test("create makes an empty file, and fails if it exists", ({ disk, folder: directory }) => {
    const path = `${directory}/file`;
    withFile(disk, path, "create", (file) => equal(file.size(), 0));
    throwsCode("EEXIST", () => disk.open(path, "create"));
    equal(disk.exists(path), true);
  });

  test("open and read fail if the file does not exist", ({ disk, folder: directory }) => {
    throwsCode("ENOENT", () => disk.open(`${directory}/none`, "open"));
    throwsCode("ENOENT", () => disk.open(`${directory}/none`, "read"));
    equal(disk.exists(`${directory}/none`), false);
  });

  test("a write stores all buffers consecutively and is immediately visible to every handle", ({
    disk,
    folder: directory,
  }) => {
    const path = `${directory}/file`;
    withFile(disk, path, "create", (file) => {
      file.write([bytes(1, 2), bytes(), bytes(3)], 0);
      equal(file.size(), 3);
      withFile(disk, path, "read", (other) => equal(contents(other), "1,2,3"));
      file.write([bytes(9)], 1);
      equal(contents(file), "1,9,3");
      file.write([], 0);
      equal(file.size(), 3);
    });
  });

  test("a write of very many buffers is complete", ({ disk, folder: directory }) => {
    withFile(disk, `${directory}/file`, "create", (file) => {
      const buffers = Array.from({ length: 5000 }, (_, at) => bytes(at & 0xff, (at >> 8) & 0xff));
      file.write(buffers, 0);
      const back = new Uint8Array(10_000);
      equal(file.read(back, 0), 10_000);
      equal(
        buffers.every((pair, at) => back[at * 2] === pair[0] && back[at * 2 + 1] === pair[1]),
        true,
      );
    });
  });

  test("the buffers of a write can be reused as soon as it returns", ({ disk, folder: directory }) => {
    withFile(disk, `${directory}/file`, "create", (file) => {
      const buffer = bytes(1, 2, 3);
      file.write([buffer], 0);
      buffer.fill(0);
      equal(contents(file), "1,2,3");
    });
  });

  test("a write past the end fills the gap with zeros", ({ disk, folder: directory }) => {
    withFile(disk, `${directory}/file`, "create", (file) => {
      file.write([bytes(7)], 3);
      equal(contents(file), "0,0,0,7");
    });
  });

  test("a read fills its target, and returns less only at the end of the file", ({ disk, folder: directory }) => {
    withFile(disk, `${directory}/file`, "create", (file) => {
      file.write([bytes(1, 2, 3, 4, 5)], 0);
      const target = new Uint8Array(3);
      equal(file.read(target, 1), 3);
      equal(target.join(), "2,3,4");
      equal(file.read(target, 3), 2);
      equal(target.join(), "4,5,4");
      equal(file.read(target, 5), 0);
      equal(file.read(target, 99), 0);
      equal(file.read(target.subarray(0, 0), 0), 0);
    });
  });

  test("readLater, if implemented, reads the original file even if it is closed and removed meanwhile", async (rig) => {
    const { disk, folder: directory, until } = rig;
    const path = `${directory}/file`;
    const file = disk.open(path, "create");
    file.write([bytes(1, 2, 3, 4, 5)], 0);
    const target = new Uint8Array(4);
    const results: string[] = [];
    file.readLater?.(target, 2, (error, sizeBytes) =>
      results.push(`${error}, ${target.subarray(0, sizeBytes).join()}`),
    );
    const isSupported = file.readLater !== undefined;
    equal(results.length, 0);
    file.close();
    disk.remove(path);
    withFile(disk, path, "create", (other) => other.write([bytes(9, 9, 9, 9, 9)], 0));
    await until(() => results.length > 0 || !isSupported);
    equal(results.join(), isSupported ? "null, 3,4,5" : "");
  });

  for (const method of ["writeLater", "writeDurably"] as const) {
    test(`${method}, if implemented, completes even if the file is closed meanwhile`, async (rig) => {
      const { disk, folder: directory, until } = rig;
      const path = `${directory}/file`;
      const file = disk.open(path, "create");
      const errors: (Error | null)[] = [];
      file.write([bytes(1, 2, 3, 4)], 0);
      file[method]?.([bytes(7), bytes(), bytes(8)], 1, (error) => errors.push(error));
      const isSupported = file[method] !== undefined;
      equal(errors.length, 0);
      file.close();
      await until(() => errors.length > 0 || !isSupported);
      equal(errors.map(String).join(), isSupported ? "null" : "");
      const target = new Uint8Array(4);
      withFile(disk, path, "read", (other) => other.read(target, 0));
      equal(target.join(), isSupported ? "1,7,8,4" : "1,2,3,4");
    });
  }

  test("truncate shortens a file, or extends it with zeros", ({ disk, folder: directory }) => {
    withFile(disk, `${directory}/file`, "create", (file) => {
      file.write([bytes(1, 2, 3)], 0);
      file.truncate(1);
      equal(contents(file), "1");
      file.truncate(3);
      equal(contents(file), "1,0,0");
    });
  });

  test("a file opened for reading cannot be written, and none can be used after close", ({
    disk,
    folder: directory,
  }) => {
    const path = `${directory}/file`;
    withFile(disk, path, "create", () => {});
    withFile(disk, path, "read", (file) => throwsAny(() => file.write([bytes(1)], 0)));
    const file = disk.open(path, "open");
    file.close();
    throwsAny(() => file.read(new Uint8Array(1), 0));
  });
}

function durabilityTests(test: RigTest): void {
  test("datasync calls back once, later, without an error", async ({ disk, folder: directory, until }) => {
    const file = disk.open(`${directory}/file`, "create");
    file.write([bytes(1)], 0);
    const errors: (Error | null)[] = [];
    file.datasync((error) => errors.push(error));
    equal(errors.length, 0);
    await until(() => errors.length > 0);
    equal(errors.length, 1);
    equal(errors[0], null);
    file.close();
  });

  test("datasyncs of several files can be in flight while the files are written", async (rig) => {
    const { disk, folder: directory, until } = rig;
    const files = ["a", "b"].map((name) => disk.open(`${directory}/${name}`, "create"));
    let ended = 0;
    for (const file of files) {
      file.write([bytes(1)], 0);
      file.datasync((error) => {
        equal(error, null);
        ended++;
      });
      file.write([bytes(2)], 1);
    }
    await until(() => ended === 2);
    for (const file of files) {
      equal(contents(file), "1,2");
      file.datasyncNow();
      file.close();
    }
  });

  test("syncFolder calls back once, later, without an error; syncFolderNow returns", async ({
    disk,
    folder: directory,
    until,
  }) => {
    const errors: (Error | null)[] = [];
    disk.syncFolder(directory, (error) => errors.push(error));
    equal(errors.length, 0);
    await until(() => errors.length > 0);
    equal(errors.length, 1);
    equal(errors[0], null);
    disk.syncFolderNow(directory);
  });
}

function directoryTests(test: RigTest): void {
  test("makeFolder creates parents and preserves existing contents", ({ disk, folder: directory }) => {
    disk.makeFolder(`${directory}/a/b`);
    withFile(disk, `${directory}/a/b/file`, "create", () => {});
    disk.makeFolder(`${directory}/a/b`);
    equal(disk.list(`${directory}/a`).join(), "b");
    equal(disk.list(`${directory}/a/b`).join(), "file");
  });

  test("list returns sorted names, and none for a missing directory", ({ disk, folder: directory }) => {
    for (const name of ["b", "a", "10", "9"]) withFile(disk, `${directory}/${name}`, "create", () => {});
    equal(disk.list(directory).join(), "10,9,a,b");
    equal(disk.list(`${directory}/none`).length, 0);
  });

  test("rename replaces a file, and keeps open handles on it usable", ({ disk, folder: directory }) => {
    withFile(disk, `${directory}/to`, "create", (file) => file.write([bytes(1)], 0));
    withFile(disk, `${directory}/from`, "create", (file) => {
      file.write([bytes(2)], 0);
      disk.rename(`${directory}/from`, `${directory}/to`);
      file.write([bytes(3)], 1);
    });
    equal(disk.list(directory).join(), "to");
    withFile(disk, `${directory}/to`, "read", (file) => equal(contents(file), "2,3"));
    throwsCode("ENOENT", () => disk.rename(`${directory}/from`, `${directory}/to`));
  });

  test("rename moves a directory with its contents", ({ disk, folder: directory }) => {
    disk.makeFolder(`${directory}/from`);
    withFile(disk, `${directory}/from/file`, "create", () => {});
    disk.rename(`${directory}/from`, `${directory}/to`);
    equal(disk.list(`${directory}/to`).join(), "file");
    equal(disk.exists(`${directory}/from`), false);
  });

  test("rename moves a file to another directory", ({ disk, folder: directory }) => {
    disk.makeFolder(`${directory}/a`);
    disk.makeFolder(`${directory}/b`);
    withFile(disk, `${directory}/a/file`, "create", (file) => file.write([bytes(1)], 0));
    disk.rename(`${directory}/a/file`, `${directory}/b/other`);
    equal(disk.list(`${directory}/a`).length, 0);
    withFile(disk, `${directory}/b/other`, "read", (file) => equal(contents(file), "1"));
  });

  test("a name has at most 255 bytes", ({ disk, folder: directory }) => {
    const longest = `${directory}/${"n".repeat(255)}`;
    disk.makeFolder(longest);
    throwsCode("ENAMETOOLONG", () => disk.makeFolder(`${directory}/${"n".repeat(256)}`));
    throwsCode("ENAMETOOLONG", () => disk.rename(longest, `${longest}n`));
    equal(disk.exists(`${longest}n`), false);
  });

  test("remove deletes a file or a directory tree, and ignores a missing path", ({ disk, folder: directory }) => {
    disk.makeFolder(`${directory}/a/b`);
    withFile(disk, `${directory}/a/b/file`, "create", () => {});
    withFile(disk, `${directory}/file`, "create", () => {});
    disk.remove(`${directory}/file`);
    disk.remove(`${directory}/a`);
    disk.remove(`${directory}/none`);
    equal(disk.list(directory).length, 0);
  });

  test("a file that is removed while it is open can still be used", ({ disk, folder: directory }) => {
    withFile(disk, `${directory}/file`, "create", (file) => {
      disk.remove(`${directory}/file`);
      file.write([bytes(1)], 0);
      equal(contents(file), "1");
    });
    equal(disk.exists(`${directory}/file`), false);
  });
}

function bytes(...values: number[]): Uint8Array {
  return Uint8Array.from(values);
}

function contents(file: DiskFile): string {
  const target = new Uint8Array(file.size());
  equal(file.read(target, 0), target.length);
  return target.join();
}

function withFile(disk: Disk, path: string, mode: "create" | "open" | "read", use: (file: DiskFile) => void): void {
  const file = disk.open(path, mode);
  try {
    use(file);
  } finally {
    file.close();
  }
}

function equal<Value>(actual: Value, expected: Value): void {
  if (!Object.is(actual, expected)) throw new Error(`expected ${String(expected)}, got ${String(actual)}`);
}

function throwsAny(call: () => void): unknown {
  try {
    call();
  } catch (error) {
    return error;
  }
  throw new Error("expected an error, but there was none");
}

function throwsCode(code: string, call: () => void): void {
  equal((throwsAny(call) as { code?: unknown }).code, code);
}
