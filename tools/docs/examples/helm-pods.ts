// Runs the pods of the rendered StatefulSet and Job as local processes, with their probes and hook, in place of a
// kubelet.
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { CONTAINER_PORTS, Containers, type LocalCommand, PODS_MAX, type PodOptions } from "./helm-containers.ts";
import type { ContainerSpec, HttpGet, PodSpec, ProbeName } from "./helm-manifests.ts";
import { freePorts } from "./ports.ts";
import { runProgram } from "./steps.ts";

const WAIT_MS_MAX = 90_000;

interface RunningPod extends Omit<LocalCommand, "command"> {
  readonly container: ContainerSpec;
  readonly child: ChildProcess;
  readonly closed: Promise<(number | null)[]>;
}

interface HttpResponse {
  /** Missing if the request failed. */
  readonly status?: number | undefined;
  readonly body: string;
}

export class Pods {
  /** The output of all processes. */
  log = "";
  readonly containers: Containers;
  readonly #options: PodOptions;
  /** Ends the hooks and Jobs. */
  #abort = new AbortController();
  readonly #running = new Map<number, RunningPod>();

  private constructor(options: PodOptions, ports: readonly string[]) {
    this.#options = options;
    this.containers = new Containers(options, ports);
  }

  /** Runs `work`, adds the nodes' output to its error, and kills the nodes. */
  static async use(options: PodOptions, work: (pods: Pods) => Promise<void>): Promise<void> {
    const pods = new Pods(options, await freePorts(CONTAINER_PORTS.length * PODS_MAX));
    try {
      await work(pods);
    } catch (error) {
      throw new Error(`${(error as Error).message}\n${pods.log.slice(-8000)}`);
    } finally {
      pods.#abort.abort();
      await pods.killAll();
    }
  }

  get ids(): number[] {
    return [...Array(this.#options.namespace.get("StatefulSet").spec.replicas).keys()];
  }

  /** Runs a pod's init containers, and returns their output. */
  async prepare(id: number): Promise<string> {
    let output = "";
    for (const container of this.#template.initContainers ?? []) {
      output += await this.#run(this.containers.resolve(this.#template, container, id));
    }
    return output;
  }

  /** Runs the Job's pod, and returns its output. */
  runJob(): Promise<string> {
    const { spec } = this.#options.namespace.list("Job")[0]!.spec.template;
    // The Service resolves to any pod.
    return this.#run(this.containers.resolve(spec, spec.containers[0], 0));
  }

  /** Starts a pod from the current template. */
  async create(id: number): Promise<void> {
    await this.prepare(id);
    const [container] = this.#template.containers;
    const { command, env, localize } = this.containers.resolve(this.#template, container, id);
    const child = spawn(command[0]!, command.slice(1), {
      cwd: this.volume(id),
      env,
      stdio: ["ignore", "pipe", "pipe"],
    });
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (this.log += chunk));
    this.#running.set(id, { container, env, localize, child, closed: once(child, "close") });
  }

  /** Starts the missing pods, and waits until all are ready. */
  async start(): Promise<void> {
    for (const id of this.ids) if (!this.#running.has(id)) await this.create(id);
    for (const id of this.ids) await this.#becomesReady(id);
    this.#options.namespace.markReady();
  }

  /** Replaces the pods from last to first, as the StatefulSet controller does. */
  async rollingRestart(): Promise<void> {
    for (const id of this.ids.reverse()) {
      await this.preStop(id);
      await this.stop(id, "SIGTERM");
      await this.create(id);
      await this.#becomesReady(id);
    }
  }

  /** Runs a pod's preStop hook, to which another pod appears to keep running. */
  preStop(id: number, ...flags: string[]): Promise<string> {
    const { container, env, localize } = this.#running.get(id)!;
    const local = ["--service=127.0.0.2", `--port=${this.port(id, "pre-stop")}`, ...flags];
    return this.#run({ command: [...container.lifecycle.preStop.exec.command.map(localize), ...local], env });
  }

  async stop(id: number, signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    this.#running.get(id)!.child.kill(signal);
    assert.equal(await this.exitCode(id), signal === "SIGTERM" ? 0 : null);
  }

  async killAll(): Promise<void> {
    for (const { child } of this.#running.values()) child.kill("SIGKILL");
    for (const id of [...this.#running.keys()]) await this.exitCode(id);
  }

  /** Waits until a pod's process has ended. */
  async exitCode(id: number): Promise<number | null> {
    const { child, closed } = this.#running.get(id)!;
    const timer = setTimeout(() => child.kill("SIGKILL"), WAIT_MS_MAX);
    const [code = null] = await closed;
    clearTimeout(timer);
    this.#running.delete(id);
    return code;
  }

  /** Emulates `kubectl exec`. */
  exec(id: number, command: string): Promise<string> {
    return runProgram("sh", ["-c", command], { env: this.environment(id), timeout: WAIT_MS_MAX });
  }

  environment(id: number): Record<string, string> {
    return this.#running.get(id)!.env;
  }

  /** Returns the loopback port that stands in for a named port. */
  port(id: number, name: string): number {
    const { containerPort } = this.#running.get(id)!.container.ports.find((port) => port.name === name)!;
    return this.containers.port(id, containerPort);
  }

  /** Sends a request to a pod. Like a kubelet, it does not verify the certificate unless `options` asks for that. */
  async request(
    id: number,
    { path, port, scheme }: HttpGet,
    options: https.RequestOptions = {},
  ): Promise<HttpResponse> {
    const url = new URL(`${scheme}://127.0.0.1:${this.port(id, port)}${path}`);
    const client = url.protocol === "https:" ? https : http;
    const defaults = { agent: false, rejectUnauthorized: false, signal: AbortSignal.timeout(WAIT_MS_MAX) };
    const [response] = await once(client.get(url, { ...defaults, ...options }), "response");
    return { status: response.statusCode, body: await text(response) };
  }

  /** Repeats a probe until `accept` is satisfied. */
  async probeUntil(
    id: number,
    probe: ProbeName,
    accept: (response: HttpResponse) => boolean = ({ status }) => status === 200,
  ): Promise<void> {
    const { container, child } = this.#running.get(id)!;
    for (const startMs = Date.now(); ; await sleep(200)) {
      const response = await this.request(id, container[probe].httpGet).catch(({ message }) => ({ body: message }));
      if (accept(response)) return;
      if (child.exitCode !== null) throw new Error(`pod ${id} exited with code ${child.exitCode}`);
      if (Date.now() - startMs > WAIT_MS_MAX) throw new Error(`the ${probe} of pod ${id} reports: ${response.body}`);
    }
  }

  /** Returns the directory that stands in for a pod's persistent volume. */
  volume(id: number): string {
    return this.containers.volume(id, "data");
  }

  async #becomesReady(id: number): Promise<void> {
    for (const probe of ["startupProbe", "livenessProbe", "readinessProbe"] as const) await this.probeUntil(id, probe);
  }

  get #template(): PodSpec {
    return this.#options.namespace.get("StatefulSet").spec.template.spec;
  }

  #run({ command: [program, ...args], env }: Omit<LocalCommand, "localize">): Promise<string> {
    return runProgram(program!, args, { env, timeout: 2 * WAIT_MS_MAX, signal: this.#abort.signal });
  }
}
