// Runs the pods of a rendered StatefulSet as local processes, in place of a kubelet. Their arguments, variables, files,
// probes and hook come from the manifests. Only host names, ports and paths differ.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { NAMESPACE, RELEASE } from "./helm-namespace.mjs";
import { freePorts } from "./ports.mjs";
import { runProgram } from "./steps.mjs";

const PODS_MAX = 4;
const WAIT_MS_MAX = 90_000;
const DATA = "/var/lib/chronik";
/** A pod's DNS name, or the empty host of a listener, with a port. */
const ADDRESS = new RegExp(`(?:${RELEASE}-(\\d+)\\.${RELEASE}\\.${NAMESPACE}\\.svc|(?<=://)):(\\d+)`, "g");

/** @typedef {import("./helm-namespace.mjs").Namespace} Namespace */
/** @typedef {{ path: string, port: string, scheme: string }} HttpGet */

export class Pods {
  /** The output of all processes. */
  log = "";
  #options;
  #ports;
  #running = new Map();

  /**
   * Runs `work`, adds the nodes' output to its error, and kills the nodes.
   *
   * @param {{ namespace: Namespace, directory: string, root: string, PATH: string }} options
   * @param {(pods: Pods) => Promise<void>} work
   */
  static async use(options, work) {
    const pods = new Pods();
    pods.#options = options;
    pods.#ports = await freePorts(3 * PODS_MAX);
    try {
      await work(pods);
    } catch (error) {
      throw new Error(`${error.message}\n${pods.log.slice(-8000)}`);
    } finally {
      await pods.killAll();
    }
  }

  /** @returns {number[]} */
  get ids() {
    return [...Array(this.#options.namespace.get("StatefulSet").spec.replicas).keys()];
  }

  /** Starts a pod from the current template. @param {number} id */
  create(id) {
    const { namespace, root, PATH } = this.#options;
    const { containers, volumes = [] } = namespace.get("StatefulSet").spec.template.spec;
    const [container] = containers;
    // A new file system has this directory.
    mkdirSync(join(this.volume(id), "lost+found"), { recursive: true });
    const paths = new Map([["/etc/chronik/server.properties", join(root, "deploy/docker/server.properties")]]);
    for (const { name, mountPath } of container.volumeMounts) {
      const volume = volumes.find((each) => each.name === name);
      paths.set(mountPath, volume === undefined ? this.volume(id) : this.#mount(id, volume));
    }
    const localize = (value) => {
      const path = [...paths.keys()].find((each) => `${value}/`.startsWith(`${each}/`));
      if (path !== undefined) return value.replace(path, paths.get(path));
      if (value === "0.0.0.0") return "127.0.0.1";
      return value.replace(ADDRESS, (_, pod, port) => this.#address(container, Number(pod ?? id), Number(port)));
    };
    const variables = this.#variables(container, id);
    const env = {
      PATH,
      KAFKA_LOG_DIRS: localize(DATA),
      KAFKA_CHRONIK_ADMIN_PORT: this.#address(container, id, 9292).split(":")[1],
      ...Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, localize(value)])),
    };
    const args = container.args.map((arg) => localize(expand(arg, variables)));
    const child = spawn("chronik", args, { cwd: this.volume(id), env, stdio: ["ignore", "pipe", "pipe"] });
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (this.log += chunk));
    this.#running.set(id, { container, env, child, closed: once(child, "close") });
  }

  /** Starts the missing pods, and waits until all are ready. */
  async start() {
    for (const id of this.ids) if (!this.#running.has(id)) this.create(id);
    for (const id of this.ids) await this.#becomesReady(id);
    this.#options.namespace.markReady();
  }

  /** Replaces the pods from last to first, as the StatefulSet controller does. */
  async rollingRestart() {
    for (const id of this.ids.reverse()) {
      const { container, child } = this.#running.get(id);
      const { status, body } = await this.request(id, container.lifecycle.preStop.httpGet);
      assert.equal(status, 200, body);
      child.kill("SIGTERM");
      assert.equal(await this.exitCode(id), 0);
      this.create(id);
      await this.#becomesReady(id);
    }
  }

  async killAll() {
    for (const { child } of this.#running.values()) child.kill("SIGKILL");
    for (const id of [...this.#running.keys()]) await this.exitCode(id);
  }

  /** Waits until a pod's process has ended. @param {number} id @returns {Promise<number | null>} */
  async exitCode(id) {
    const { child, closed } = this.#running.get(id);
    const timer = setTimeout(() => child.kill("SIGKILL"), WAIT_MS_MAX);
    const [code] = await closed;
    clearTimeout(timer);
    this.#running.delete(id);
    return code;
  }

  /**
   * Emulates `kubectl exec`.
   *
   * @param {number} id
   * @param {string} command
   */
  exec(id, command) {
    return runProgram("sh", ["-c", command], { env: this.#running.get(id).env, timeout: WAIT_MS_MAX });
  }

  /**
   * Sends a request to a pod. Like a kubelet, it does not verify the certificate unless `options` asks for that.
   *
   * @param {number} id
   * @param {HttpGet} httpGet
   * @param {https.RequestOptions} options
   */
  async request(id, { path, port, scheme }, options = {}) {
    const { container } = this.#running.get(id);
    const { containerPort } = container.ports.find(({ name }) => name === port);
    const url = new URL(`${scheme}://${this.#address(container, id, containerPort)}${path}`);
    const client = url.protocol === "https:" ? https : http;
    const defaults = { agent: false, rejectUnauthorized: false, signal: AbortSignal.timeout(WAIT_MS_MAX) };
    const [response] = await once(client.get(url, { ...defaults, ...options }), "response");
    return { status: response.statusCode, body: await text(response) };
  }

  /**
   * Repeats a probe until `accept` is satisfied.
   *
   * @param {number} id
   * @param {"startupProbe" | "readinessProbe" | "livenessProbe"} probe
   * @param {(response: { status?: number, body: string }) => boolean} accept
   */
  async probeUntil(id, probe, accept = ({ status }) => status === 200) {
    const { container, child } = this.#running.get(id);
    for (const startMs = Date.now(); ; await sleep(200)) {
      const response = await this.request(id, container[probe].httpGet).catch(({ message }) => ({ body: message }));
      if (accept(response)) return;
      if (child.exitCode !== null) throw new Error(`pod ${id} exited with code ${child.exitCode}`);
      if (Date.now() - startMs > WAIT_MS_MAX) throw new Error(`the ${probe} of pod ${id} reports: ${response.body}`);
    }
  }

  /** Returns the directory that stands in for a pod's persistent volume. @param {number} id */
  volume(id) {
    return join(this.#options.directory, `data-${id}`);
  }

  async #becomesReady(id) {
    for (const probe of ["startupProbe", "livenessProbe", "readinessProbe"]) await this.probeUntil(id, probe);
  }

  #address(container, id, port) {
    const index = container.ports.findIndex(({ containerPort }) => containerPort === port);
    assert.notEqual(index, -1, `the container has no port ${port}`);
    return `127.0.0.1:${this.#ports[3 * id + index]}`;
  }

  #mount(id, { name, secret: { secretName, items } }) {
    const directory = join(this.#options.directory, `${name}-${id}`);
    mkdirSync(directory, { recursive: true });
    for (const { key, path } of items) {
      writeFileSync(join(directory, path), this.#options.namespace.read("Secret", { name: secretName, key }));
    }
    return directory;
  }

  #variables(container, id) {
    const { namespace } = this.#options;
    const fields = { "metadata.name": `${RELEASE}-${id}`, "metadata.labels['apps.kubernetes.io/pod-index']": `${id}` };
    const variables = {};
    for (const { name, value, valueFrom: { secretKeyRef, configMapKeyRef, fieldRef } = {} } of container.env) {
      if (secretKeyRef) variables[name] = namespace.read("Secret", secretKeyRef);
      else if (configMapKeyRef) variables[name] = namespace.read("ConfigMap", configMapKeyRef);
      else variables[name] = fieldRef ? fields[fieldRef.fieldPath] : expand(value, variables);
      assert.equal(typeof variables[name], "string", `${name} has no value`);
    }
    return variables;
  }
}

/**
 * Expands `$(NAME)` and `$$` as Kubernetes does.
 *
 * @param {string} value
 * @param {Record<string, string>} variables
 */
function expand(value, variables) {
  return value.replace(/\$\$|\$\((\w+)\)/g, (match, name) => (name === undefined ? "$" : (variables[name] ?? match)));
}
