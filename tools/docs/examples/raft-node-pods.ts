// Runs the StatefulSet of docs/libraries/raft-node-on-kubernetes.md as local processes, in place of Kubernetes. Each
// start of a pod gets a new loopback address, and its name resolves only while the Service would publish it.
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseAllDocuments } from "yaml";
import { type ContainerSpec, type Manifest, ofKind } from "./helm-manifests.ts";
import type { Block } from "./markdown.ts";

const WAIT_MS_MAX = 90_000;
const RESOLVER = new URL("raft-node-resolver.ts", import.meta.url).href;

interface Pod {
  readonly ip: string;
  readonly child: ChildProcess;
  readonly closed: Promise<unknown[]>;
}

export class GuidePods {
  /** The output of all processes. */
  log = "";
  readonly set: Manifest<"StatefulSet">;
  readonly container: ContainerSpec;
  readonly #service: Manifest<"Service">;
  readonly #program: string;
  readonly #directory: string;
  readonly #ports: ReadonlyMap<string, string>;
  readonly #secret = randomUUID();
  readonly #pods = new Map<number, Pod>();
  #starts = 0;

  /** @param ports The free port that stands in for each port of the page. */
  constructor(blocks: readonly Block[], directory: string, ports: ReadonlyMap<string, string>) {
    const codeOf = (language: string): string => blocks.find((block) => block.language === language)!.code;
    const objects: Manifest[] = parseAllDocuments(codeOf("yaml")).map((document) => document.toJS());
    this.set = ofKind(objects, "StatefulSet")[0]!;
    this.container = this.set.spec.template.spec.containers[0];
    this.#service = ofKind(objects, "Service").find(({ metadata }) => metadata.name === this.set.spec.serviceName)!;
    this.#program = codeOf("ts");
    this.#directory = directory;
    this.#ports = ports;
    mkdirSync(join(directory, "names"), { recursive: true });
  }

  /** Starts the missing pods, stops those beyond `replicas`, and waits until all are ready. */
  async scale(replicas: number): Promise<void> {
    for (const id of [...this.#pods.keys()]) if (id >= replicas) await this.stop(id);
    for (let id = 0; id < replicas; id++) {
      if (!this.#pods.has(id)) this.start(id);
      if (this.set.spec.podManagementPolicy !== "Parallel") await this.#becomesReady(id);
    }
    await Promise.all([...this.#pods.keys()].map((id) => this.#becomesReady(id)));
  }

  /** Replaces the pods from last to first. */
  async rollingRestart(): Promise<void> {
    for (let id = this.#pods.size - 1; id >= 0; id--) {
      await this.stop(id);
      this.start(id);
      await this.#becomesReady(id);
    }
  }

  start(id: number): void {
    const ip = `127.0.1.${++this.#starts}`;
    const program = join(this.#directory, `server-${id}.mts`);
    const code = this.#program
      .replace(/0\.0\.0\.0|127\.0\.0\.1/g, ip)
      .replace(/\b\d{4}\b/g, (port) => this.#ports.get(port) ?? port)
      .replace(`"${this.container.volumeMounts[0]!.mountPath}/`, `"${this.#volume(id)}/`);
    assert(code.includes(this.#volume(id)), "the program's directory is not on the volume");
    writeFileSync(program, code);
    const env: NodeJS.ProcessEnv = { NAMES_DIRECTORY: join(this.#directory, "names") };
    for (const { name, value, valueFrom } of this.container.env) {
      if (valueFrom?.fieldRef?.fieldPath === "metadata.name") env[name] = this.name(id);
      else env[name] = valueFrom?.secretKeyRef ? this.#secret : value;
    }
    const child = spawn(process.execPath, ["--import", RESOLVER, program], { env, stdio: ["ignore", "pipe", "pipe"] });
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (this.log += `pod ${id}: ${text}`));
    this.#pods.set(id, { ip, child, closed: once(child, "close") });
  }

  async stop(id: number, signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<void> {
    const { child, closed } = this.#pods.get(id)!;
    const timer = setTimeout(() => child.kill("SIGKILL"), WAIT_MS_MAX);
    child.kill(signal);
    const [code] = await closed;
    clearTimeout(timer);
    this.#pods.delete(id);
    rmSync(this.#record(id), { force: true });
    if (signal === "SIGTERM") assert.equal(code, 0, `the exit code of pod ${id} after SIGTERM`);
  }

  async killAll(): Promise<void> {
    for (const id of [...this.#pods.keys()]) await this.stop(id, "SIGKILL");
  }

  deleteVolume(id: number): void {
    rmSync(this.#volume(id), { recursive: true });
  }

  name(id: number): string {
    return `${this.set.metadata.name}-${id}`;
  }

  /** @throws Error unless the pod responds with the status 200. */
  async request(id: number, method: string, port: number | string, path: string): Promise<unknown> {
    const url = `http://${this.#pods.get(id)!.ip}:${this.#ports.get(String(port))}${path}`;
    const response = await fetch(url, { method, signal: AbortSignal.timeout(WAIT_MS_MAX) });
    if (!response.ok) throw new Error(`pod ${id}: ${method} ${path}: ${response.status} ${await response.text()}`);
    return response.json();
  }

  /** Repeats the readiness probe until its result matches. That is `ready`, or the reason why the pod is not. */
  async probeUntil(id: number, expected: RegExp): Promise<void> {
    const { ip, child } = this.#pods.get(id)!;
    const { port, path } = this.container.readinessProbe.httpGet;
    for (const startMs = Date.now(); ; await sleep(200)) {
      const result = await this.request(id, "GET", port, path).then(() => "ready", String);
      // This comes after the first probe, so that the pods always start before their names resolve.
      if (result === "ready" || this.#service.spec.publishNotReadyAddresses) writeFileSync(this.#record(id), ip);
      if (expected.test(result)) return;
      assert.equal(child.exitCode ?? child.signalCode, null, `pod ${id} has exited`);
      assert(Date.now() - startMs < WAIT_MS_MAX, `the probe of pod ${id} does not match ${expected}: ${result}`);
    }
  }

  #becomesReady(id: number): Promise<void> {
    return this.probeUntil(id, /^ready$/);
  }

  #volume(id: number): string {
    return join(this.#directory, `data-${id}`);
  }

  #record(id: number): string {
    return join(this.#directory, "names", `${this.name(id)}.${this.#service.metadata.name}`);
  }
}
