import { AsyncResource } from "node:async_hooks";
import childProcess from "node:child_process";
import cluster from "node:cluster";
import dgram from "node:dgram";
import dns from "node:dns";
import fs from "node:fs";
import http from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { promisify } from "node:util";
import v8 from "node:v8";
import workerThreads from "node:worker_threads";
import { afterAll, afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { Module } from "./module-loading.ts";
import { runProcess } from "./testing/run-process.ts";

const directory = fs.mkdtempSync(join(tmpdir(), "chronik-escapes-"));
const file = join(directory, "file");
const script = `require("node:fs").writeFileSync(${JSON.stringify(file)}, "")`;
const node = process.execPath;
/** Returns a function as a module would have saved it before the sandbox was installed. */
const saved = <Owner extends object, Key extends keyof Owner>(owner: Owner, key: Key): Owner[Key] =>
  Reflect.get(process, Symbol.for("@chronik/simulator/originals")).get(owner[key]);

afterEach(() => expect(fs.readdirSync(directory)).toEqual([]));
afterAll(() => fs.rmSync(directory, { recursive: true }));

async function escapeOf(main: () => unknown): Promise<Error> {
  const error = await runProcess(main).then(
    ({ exit }) => new Error(`did not escape: ${JSON.stringify(exit)}`),
    (reason: Error) => reason,
  );
  expect(error.name, error.message).toBe("EscapeError");
  return error;
}

describe("a call that leads outside fails the run before it takes effect", () => {
  test.each<[string, () => unknown]>([
    ['called fs.symlinkSync("FILE"). That file operation is not', () => fs.symlinkSync(file, file)],
    ['called fs.watch("FILE")', () => fs.watch(file)],
    ['called fs.writeFile("FILE")', () => saved(fs, "writeFileSync")(file, "")],
    ['called fs.watch("FILE")', () => saved(fs, "watch")(file)],
    ['called fs.mkdir("FILE")', () => saved(fs, "mkdir")(file, () => {})],
    ['called fs.open("FILE")', () => saved(fs.promises, "open")(file, "w")],
    ['called child_process.spawn("NODE"). Call the code directly', () => childProcess.spawn(node, ["-e", script])],
    ['called child_process.execFileSync("NODE")', () => childProcess.execFileSync(node, ["-e", script])],
    ["started the child process NODE -e", () => saved(childProcess, "spawnSync")(node, ["-e", script])],
    ["started the child process NODE -e", () => promisify(childProcess.execFile)(node, ["-e", script])],
    ["called cluster.fork(). Set `instances`", () => cluster.fork()],
    ['called new Worker("FILE")', () => new workerThreads.Worker(file)],
    ["called MessagePort.postMessage()", () => new MessageChannel().port1.postMessage(1)],
    ["called Atomics.notify()", () => Atomics.notify(new Int32Array(new SharedArrayBuffer(4)), 0)],
    ['called server.listen("FILE"). A simulated process can serve only', () => http.createServer().listen(file)],
    [
      "called http.request() for POST http://localhost:4318/v1/traces. If that is an OpenTelemetry collector",
      () => http.request("http://localhost:4318/v1/traces", { method: "POST" }).end(),
    ],
    ['called dgram.createSocket("udp4")', () => dgram.createSocket("udp4")],
    ['called dns.lookup("127.0.0.2")', () => dns.lookup("127.0.0.2", () => {})],
    ['called dns.lookup("127.0.0.2")', () => dns.promises.lookup("127.0.0.2")],
    ["called dns.Resolver.setServers()", () => new dns.Resolver().setServers([])],
    ['called process.loadEnvFile("FILE")', () => process.loadEnvFile(file)],
    ['called process.report.writeReport("FILE"). It would write', () => process.report.writeReport(file)],
    ['called v8.writeHeapSnapshot("FILE")', () => v8.writeHeapSnapshot(file)],
    [
      "called trace_events.createTracing(). It would write",
      () => process.getBuiltinModule("node:trace_events").createTracing({ categories: ["node"] }),
    ],
  ])("%s", async (message, main) => {
    const error = await escapeOf(main);
    expect(error.message).toContain(`process test-1 ${message.replace("FILE", file).replace("NODE", node)}`);
    expect(error.stack?.split("\n")[1]).toContain("escapes.test.ts");
  });

  test("even if the process catches the error", async () => {
    await escapeOf(() => expect(() => fs.symlinkSync(file, file)).toThrow());
  });

  test("but not if the process is already dead", async () => {
    const { exit } = await runProcess((process) => {
      process.exit({ kind: "killed" });
      fs.mkdirSync(file);
    });
    expect(exit).toEqual({ kind: "killed" });
  });

  test("node:sqlite", async () => {
    const sqlite = process.getBuiltinModule("node:sqlite");
    const database = new sqlite.DatabaseSync(":memory:");
    expect((await escapeOf(() => new sqlite.DatabaseSync(file))).message).toContain(`DatabaseSync("${file}"). Use the`);
    expect((await escapeOf(() => database.exec("SELECT 1"))).message).toContain('exec("SELECT 1")');
  });

  test.each([
    ["node-librdkafka.node", "node-rdkafka"],
    ["confluent-kafka-javascript.node", "@confluentinc/kafka-javascript"],
  ])("the native Kafka client in %s", async (binary, name) => {
    const exports = {
      Producer: class {
        connect(): void {
          fs.mkdirSync(file);
        }
      },
    };
    const path = join(directory, binary);
    Reflect.set(Module._cache, path, { exports });
    onTestFinished(() => void Reflect.deleteProperty(Module._cache, path));
    const producer = new exports.Producer();
    for (const main of [() => new exports.Producer(), () => producer.connect()]) {
      expect((await escapeOf(main)).message).toMatch(new RegExp(`native client ${name}\\. .* Use KafkaJS or`));
    }
  });

  test("the native query engine of Prisma", async () => {
    const exports = { QueryEngine: class {} };
    const path = join(directory, "libquery_engine-debian-openssl-3.0.x.so.node");
    Reflect.set(Module._cache, path, { exports });
    onTestFinished(() => void Reflect.deleteProperty(Module._cache, path));
    expect((await escapeOf(() => new exports.QueryEngine())).message).toMatch(/of Prisma .* Use @prisma\/adapter-pg/);
  });
});

test("a saved function that calls the replaced ones writes to memory", async () => {
  const { result } = await runProcess(async () => {
    await promisify(saved(fs, "writeFile"))(file, "text");
    return fs.readFileSync(file, "utf8");
  });
  expect(result).toBe("text");
});

test("a saved writeFile takes options and descriptors, and reports errors", async () => {
  const { result } = await runProcess(async () => {
    const writeFile = promisify(saved(fs, "writeFile"));
    await writeFile(file, "61", "hex");
    await writeFile(file, Buffer.from("b"), { flag: "a" });
    await writeFile(fs.openSync(file, "a"), "c");
    await promisify(saved(fs, "appendFile"))(file, "d");
    const code = await writeFile(file, "e", { flag: "wx" }).catch((error) => error.code);
    return [fs.readFileSync(file, "utf8"), code];
  });
  expect(result).toEqual(["abcd", "EEXIST"]);
});

test("a saved writeFile writes to the disk outside a process", async () => {
  await runProcess(() => {});
  await promisify(saved(fs, "writeFile"))(file, "text");
  const text = fs.readFileSync(file, "utf8");
  fs.rmSync(file);
  expect(text).toBe("text");
});

describe("the async hook", () => {
  test("names an operation that no replaced function has rejected", async () => {
    const Worker = saved(workerThreads, "Worker");
    const error = await escapeOf(() => new Worker(script, { eval: true }));
    expect(error.message).toContain("started a worker thread (WORKER). Call the code directly");
    expect(error.stack?.split("\n")[1]).toContain("escapes.test.ts");
  });

  test("rejects a file request that bypasses the replaced functions", async () => {
    const error = await escapeOf(() => saved(fs, "opendir")(file, () => {}));
    expect(error.message).toContain("accessed a file (FSREQCALLBACK). That file operation is not simulated");
  });

  test("allows resources that do not complete in real time", async () => {
    const { result } = await runProcess(async () => {
      monitorEventLoopDelay();
      new dns.Resolver();
      await new Promise<void>((resolve) => queueMicrotask(AsyncResource.bind(resolve)));
      return structuredClone([await new Blob(["a", "b"]).text()]);
    });
    expect(result).toEqual(["ab"]);
  });
});

test("a process may call a mock of a rejected function", async () => {
  await runProcess(() => {});
  const mock = vi.spyOn(fs, "readFileSync").mockReturnValue("text");
  const { result } = await runProcess(() => fs.readFileSync(file));
  mock.mockRestore();
  expect(result).toBe("text");
});

test("a message port of a process that has ended does not keep the real process alive", async () => {
  const { result } = await runProcess(() => new workerThreads.MessageChannel().port1.on("message", () => {}));
  expect(result).toSatisfy((port: { hasRef(): boolean }) => !port.hasRef());
});

test("other code reaches the real functions while a process runs", async () => {
  const running = runProcess(() => new Promise((resolve) => setTimeout(resolve, 1000)));
  await fs.promises.writeFile(file, "text");
  expect(await promisify(fs.readFile)(file, "utf8")).toBe("text");
  fs.rmSync(file);
  expect((await running).exit).toEqual({ kind: "exited", code: 0 });
});
