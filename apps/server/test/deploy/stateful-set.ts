import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Address } from "@chronik/common";
import { parse } from "yaml";
import { ChronikProcess, eventually } from "../chronik-process.ts";

export const DEPLOY = fileURLToPath(new URL("../../../../deploy/", import.meta.url));

interface Variable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: {
    readonly fieldRef?: { readonly fieldPath: string };
    readonly secretKeyRef?: { readonly name: string; readonly key: string };
  };
}

interface HttpGet {
  readonly httpGet: { readonly path: string; readonly port: string };
}

interface Container {
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[];
  readonly env: readonly Variable[];
  readonly readinessProbe: HttpGet;
  readonly livenessProbe: HttpGet;
  readonly lifecycle: { readonly preStop: { readonly exec: { readonly command: readonly string[] } } };
}

interface Manifest {
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly replicas: number;
    readonly serviceName: string;
    readonly template: { readonly spec: { readonly containers: readonly [Container] } };
  };
}

/** The value of every key of the Secret. */
export const SECRET = "the-secret-of-this-test";
const NAMESPACE = "messages";

/**
 * Emulates the pods of deploy/kubernetes/statefulset.yaml with local processes. Each port of each pod maps to its own
 * port on 127.0.0.1, and a directory stands in for the volume.
 */
export class StatefulSet {
  readonly #manifest = parse(readFileSync(join(DEPLOY, "kubernetes/statefulset.yaml"), "utf8")) as Manifest;
  readonly #directory: string;
  readonly #basePort: number;
  readonly #pods = new Map<number, ChronikProcess>();
  readonly #hooks: ChildProcess[] = [];
  /** The output of processes that have exited. */
  #logged = "";

  /** @param basePort A result of `findBasePort`. */
  constructor(directory: string, basePort: number) {
    this.#directory = directory;
    this.#basePort = basePort;
  }

  get #container(): Container {
    return this.#manifest.spec.template.spec.containers[0];
  }

  get ordinals(): number[] {
    return Array.from({ length: this.#manifest.spec.replicas }, (_, ordinal) => ordinal);
  }

  get log(): string {
    return [this.#logged, ...Array.from(this.#pods.values(), ({ stdout }) => stdout)].join("");
  }

  /** Returns the client addresses of the pods. */
  servers(): Address[] {
    return this.ordinals.map((ordinal) => ({ host: "127.0.0.1", port: this.#port(ordinal, "kafka") }));
  }

  /** Starts a pod without waiting for readiness. */
  create(ordinal: number): void {
    const env = this.#environment(ordinal);
    this.#pods.set(
      ordinal,
      new ChronikProcess(["start", join(DEPLOY, "docker/server.properties")], { cwd: this.#directory, env }),
    );
  }

  /** Runs the readiness probe. */
  async isReady(ordinal: number): Promise<boolean> {
    return (await this.ask(ordinal, this.#container.readinessProbe)).status === 200;
  }

  async becomesReady(ordinal: number): Promise<void> {
    await eventually(`pod ${ordinal} to be ready\n${this.#pods.get(ordinal)?.stdout}`, () =>
      this.isReady(ordinal).catch(() => false),
    );
  }

  /** Runs the preStop hook. Resolves with its exit code. */
  async preStop(ordinal: number): Promise<number | null> {
    const script = this.#container.lifecycle.preStop.exec.command[1]!;
    const args = [
      script.replace("/etc/chronik-scripts", join(DEPLOY, "kubernetes")),
      "--service=127.0.0.1",
      "--port=0",
    ];
    const env = { PATH: process.env.PATH, ...this.#environment(ordinal) };
    const hook = spawn(process.execPath, args, { env, stdio: "inherit" });
    this.#hooks.push(hook);
    const [code] = await once(hook, "exit");
    return code;
  }

  /**
   * Emulates `kubectl delete pod`.
   *
   * @returns The exit code.
   */
  async delete(ordinal: number): Promise<number | null> {
    await this.preStop(ordinal);
    return this.kill(ordinal, "SIGTERM");
  }

  async kill(ordinal: number, signal: NodeJS.Signals): Promise<number | null> {
    const pod = this.#pods.get(ordinal)!;
    pod.signal(signal);
    const code = await pod.exited();
    this.#logged += pod.stdout;
    this.#pods.delete(ordinal);
    return code;
  }

  /**
   * Restarts the pods from last to first, waiting for each to be ready.
   *
   * @returns The exit codes.
   */
  async rollingUpdate(): Promise<(number | null)[]> {
    const codes: (number | null)[] = [];
    for (const ordinal of this.ordinals.reverse()) {
      codes.push(await this.delete(ordinal));
      this.create(ordinal);
      await this.becomesReady(ordinal);
    }
    return codes;
  }

  async killAll(): Promise<void> {
    for (const hook of this.#hooks) hook.kill("SIGKILL");
    await Promise.all([...this.#pods.keys()].map((ordinal) => this.kill(ordinal, "SIGKILL")));
  }

  ask(ordinal: number, { httpGet: { path, port } }: HttpGet): Promise<Response> {
    return fetch(`http://127.0.0.1:${this.#port(ordinal, port)}${path}`);
  }

  #port(ordinal: number, name: string): number {
    const index = this.#container.ports.findIndex((port) => port.name === name);
    if (index === -1) throw new Error(`the container has no port ${name}`);
    return this.#basePort + 100 * index + ordinal;
  }

  /** Returns the environment of a pod's container. */
  variables(ordinal: number): Record<string, string> {
    const variables: Record<string, string> = {};
    for (const { name, value = "", valueFrom } of this.#container.env) {
      const given = valueFrom === undefined ? value : this.#source(valueFrom, ordinal);
      // Like Kubernetes, expand references to earlier variables.
      variables[name] = given.replace(/\$\((\w+)\)/g, (text, other) => variables[other] ?? text);
    }
    return variables;
  }

  #environment(ordinal: number): Record<string, string> {
    const local = Object.entries(this.variables(ordinal)).map(([name, value]) => [
      name,
      this.#onLoopback(value, ordinal),
    ]);
    return {
      ...Object.fromEntries(local),
      KAFKA_CHRONIK_ADMIN_HOST: "127.0.0.1",
      KAFKA_CHRONIK_ADMIN_PORT: String(this.#port(ordinal, "admin")),
      KAFKA_LOG_DIRS: join(this.#directory, `volume-${ordinal}`),
    };
  }

  #source({ fieldRef, secretKeyRef }: NonNullable<Variable["valueFrom"]>, ordinal: number): string {
    if (secretKeyRef !== undefined) return SECRET;
    const fields: Record<string, string> = {
      "metadata.name": `${this.#manifest.metadata.name}-${ordinal}`,
      "metadata.namespace": NAMESPACE,
      "metadata.labels['apps.kubernetes.io/pod-index']": String(ordinal),
    };
    const field = fields[fieldRef!.fieldPath];
    if (field === undefined) throw new Error(`there is no field ${fieldRef!.fieldPath}`);
    return field;
  }

  /**
   * Maps pod addresses to loopback. The service names each pod like `chronik-0.chronik`, and an empty host means the
   * pod itself.
   */
  #onLoopback(value: string, ordinal: number): string {
    const { metadata, spec } = this.#manifest;
    const names = new RegExp(
      `(?:${metadata.name}-(\\d+)\\.${spec.serviceName}(?:\\.${NAMESPACE})?|(?<=://)):(\\d+)`,
      "g",
    );
    return value.replace(names, (_, pod: string | undefined, port: string) => {
      const { name } = this.#container.ports.find(({ containerPort }) => containerPort === Number(port))!;
      return `127.0.0.1:${this.#port(Number(pod ?? ordinal), name)}`;
    });
  }
}
