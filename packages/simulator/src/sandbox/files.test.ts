import fs from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { finished } from "node:stream/promises";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { runProcess } from "./testing/run-process.ts";

let directory: string;
let file: string;
let missing: string;
let before: unknown;

function describeDisk(): unknown {
  return ["", ...fs.readdirSync(directory)].map((name) => {
    const { mode, size, mtimeMs, ctimeMs } = fs.statSync(join(directory, name));
    return { name, mode, size, mtimeMs, ctimeMs };
  });
}

beforeEach(() => {
  directory = fs.mkdtempSync(join(tmpdir(), "chronik-files-"));
  [file, missing] = [join(directory, "file"), join(directory, "missing")];
  fs.writeFileSync(file, "a\nb\n");
  fs.writeFileSync(join(directory, "mkdir.cjs"), 'require("fs").mkdirSync(__dirname + "/logs")');
  before = describeDisk();
});

afterEach(() => {
  const after = describeDisk();
  fs.rmSync(directory, { recursive: true });
  expect(after).toEqual(before);
});

async function run<Result>(main: () => Result | Promise<Result>): Promise<{ result?: Result; output: unknown }> {
  const { result, exit, output } = await runProcess(main);
  if (exit.kind === "threw") throw exit.error;
  return { result: result!, output };
}

test("readFile with a flag creates and truncates files in memory only", async () => {
  const { result } = await run(async () => [
    fs.readFileSync(missing, { flag: "a+", encoding: "utf8" }),
    fs.existsSync(missing),
    fs.readFileSync(file, { flag: "r+", encoding: "utf8" }),
    await fs.promises.readFile(file, { flag: "w+", encoding: "utf8" }),
  ]);
  expect(result).toEqual(["", true, "a\nb\n", ""]);
});

test("no function of node:fs changes the real disk, even while a stack trace is formatted", async () => {
  const { O_CREAT, O_TRUNC } = fs.constants;
  const paths = [file, missing, new TextEncoder().encode(file), pathToFileURL(missing)];
  const options = [[], [missing], ["w"], [{ flag: "w+" }], [{ flag: O_CREAT | O_TRUNC }], [0, 0]];
  for (const api of [fs, fs.promises] as unknown as Record<string, (...args: unknown[]) => unknown>[]) {
    for (const key of Object.keys(api).filter((each) => /^[a-z]/.test(each) && typeof api[each] === "function")) {
      const callAll = (): void => {
        for (const args of paths.flatMap((path) => options.map((rest) => [path, ...rest]))) {
          try {
            const result = Object(api[key]!(...args, ...(key.endsWith("Sync") ? [] : [() => {}])));
            result.catch?.(() => {});
            result.on?.("error", () => {});
          } catch {}
        }
      };
      const whileFormatting = (): void => {
        const { prepareStackTrace } = Error;
        Error.prepareStackTrace = callAll;
        void new Error().stack;
        Error.prepareStackTrace = prepareStackTrace;
      };
      for (const main of [callAll, whileFormatting]) await runProcess(main).catch(() => {});
      expect(describeDisk(), key).toEqual(before);
    }
  }
}, 60_000);

test("a module that a function requires runs outside the simulation, where it may write", async () => {
  await runProcess(async () => void createRequire(file)("./mkdir.cjs"));
  expect(fs.existsSync(join(directory, "logs"))).toBe(true);
  before = describeDisk();
});

test("devices discard what is written, or make it the output of the process", async () => {
  const { result, output } = await run(async () => {
    fs.writeFileSync("/dev/null", "nothing");
    fs.appendFileSync("/dev/stderr", "one\n");
    await finished(fs.createWriteStream("/dev/stdout").end("two\n"));
    await (await fs.promises.open("/proc/self/fd/1", "a")).write("three\n");
    return [fs.readFileSync("/dev/null", "utf8"), fs.existsSync("/dev/urandom"), await text(process.stdin)];
  });
  expect([result, output]).toEqual([
    ["", false, ""],
    ["one", "two", "three"],
  ]);
});

test("a process copies and lists directories, reads through handles and changes its directory", async () => {
  const { result } = await run(async () => {
    const seen: unknown[] = [];
    fs.cpSync(directory, `${directory}-1`, { recursive: true });
    await fs.promises.cp(directory, `${directory}-2`, { recursive: true, filter: async (path) => !/cjs$/.test(path) });
    for await (const { name } of await fs.promises.opendir(`${directory}-2`)) seen.push(name);
    process.chdir(`${directory}-1`);
    for await (const line of (await fs.promises.open("file")).readLines()) seen.push(line);
    seen.push(await fs.promises.readFile(await fs.promises.open("file"), "utf8"));
    seen.push(await text(fs.createReadStream("", { fd: await fs.promises.open("file") })));
    expect(() => process.chdir("missing")).toThrow("ENOENT");
    if ("globSync" in fs) expect(Object(fs).globSync("fi*")).toEqual(["file"]);
    return [...seen, fs.statfsSync(".").bsize > 0];
  });
  expect(result).toEqual(["file", "a", "b", "a\nb\n", "a\nb\n", true]);
  expect(fs.existsSync(`${directory}-1`)).toBe(false);
});
