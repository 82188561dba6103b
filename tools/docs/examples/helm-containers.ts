// Turns a container of a rendered pod into a local command. Its arguments, variables and files come from the manifests.
// Only host names, ports and paths differ.
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ContainerSpec, PodSpec, Volume } from "./helm-manifests.ts";
import { NAMESPACE, type Namespace, RELEASE } from "./helm-namespace.ts";

export const PODS_MAX = 4;
export const CONTAINER_PORTS = [9092, 9192, 9292, 9293, 9094];
export const TOKEN = "the-token-of-the-service-account";
/** The DNS name of a pod or the Service, or the empty host of a listener, with a port. */
const ADDRESS = new RegExp(`(?:(?:${RELEASE}-(\\d+)\\.)?${RELEASE}\\.${NAMESPACE}\\.svc|(?<=://)):(\\d+)`, "g");

export interface PodOptions {
  readonly namespace: Namespace;
  readonly directory: string;
  readonly root: string;
  readonly PATH: string;
}

export interface LocalCommand {
  readonly command: string[];
  readonly env: Record<string, string>;
  /** Translates an argument. */
  readonly localize: (value: string) => string;
}

export class Containers {
  /** The labels that Kubernetes copies from its host to a pod. */
  topologyLabels: (id: number) => Record<string, string> = () => ({});
  /** The variables that name the API server. */
  apiServer: Record<string, string> = {};
  readonly #options: PodOptions;
  readonly #ports: readonly string[];

  constructor(options: PodOptions, ports: readonly string[]) {
    this.#options = options;
    this.#ports = ports;
  }

  /** Returns the loopback port that stands in for a pod's port. */
  port(id: number, port: number): number {
    assert.ok(CONTAINER_PORTS.includes(port), `a pod has no port ${port}`);
    return Number(this.#ports[CONTAINER_PORTS.length * id + CONTAINER_PORTS.indexOf(port)]);
  }

  /** Returns the directory that stands in for a pod's volume. */
  volume(id: number, name: string): string {
    return join(this.#options.directory, `${name}-${id}`);
  }

  /** Mounts the container's volumes. */
  resolve(pod: PodSpec, container: ContainerSpec, id: number): LocalCommand {
    const { root, PATH } = this.#options;
    const paths = new Map([["/etc/chronik/server.properties", join(root, "deploy/docker/server.properties")]]);
    for (const { name, mountPath } of container.volumeMounts) {
      paths.set(mountPath, this.volume(id, name));
      this.#mount(
        this.volume(id, name),
        pod.volumes.find((each) => each.name === name),
      );
    }
    const localize = (value: string) => {
      const path = [...paths.keys()].find((each) => `${value}/`.startsWith(`${each}/`));
      if (path !== undefined) return value.replace(path, paths.get(path)!);
      if (value === "0.0.0.0") return "127.0.0.1";
      return value.replace(ADDRESS, (_, pod, port) => `127.0.0.1:${this.port(Number(pod ?? id), Number(port))}`);
    };
    const variables = this.#variables(container, id);
    const env = {
      PATH,
      KAFKA_CHRONIK_ADMIN_PORT: String(this.port(id, 9292)),
      ...this.apiServer,
      ...Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, localize(value)])),
    };
    const { command = ["chronik"], args = [] } = container;
    return { command: [...command, ...args].map((arg) => localize(expand(arg, variables))), env, localize };
  }

  /** @param volume Undefined for a volume that comes from a claim. */
  #mount(directory: string, volume: Volume | undefined): void {
    const { namespace } = this.#options;
    // A new file system has this directory.
    mkdirSync(volume === undefined ? join(directory, "lost+found") : directory, { recursive: true });
    if (volume === undefined) return;
    const { secret, projected } = volume;
    const write = (path: string, content: string) => writeFileSync(join(directory, path), content);
    for (const { key, path } of secret?.items ?? []) {
      write(path, namespace.read("Secret", { name: secret!.secretName, key }));
    }
    for (const source of projected?.sources ?? [volume]) {
      if (source.serviceAccountToken) write(source.serviceAccountToken.path, TOKEN);
      if (!source.configMap) continue;
      for (const entry of Object.entries(namespace.get("ConfigMap", source.configMap.name).data)) write(...entry);
    }
  }

  #variables(container: ContainerSpec, id: number): Record<string, string> {
    const { namespace } = this.#options;
    const labels: Record<string, string> = { ...this.topologyLabels(id), "apps.kubernetes.io/pod-index": `${id}` };
    const fields: Record<string, string> = {
      "metadata.name": `${RELEASE}-${id}`,
      "metadata.namespace": NAMESPACE,
      "spec.nodeName": `host-${id}`,
      "status.hostIP": "127.0.0.1",
    };
    // A missing label gives an empty variable.
    const field = (path: string) =>
      path.startsWith("metadata.labels") ? (labels[path.split("'")[1]!] ?? "") : fields[path];
    const variables: Record<string, string> = {};
    for (const { name, value, valueFrom: { secretKeyRef, configMapKeyRef, fieldRef } = {} } of container.env) {
      if (secretKeyRef) variables[name] = namespace.read("Secret", secretKeyRef);
      else if (configMapKeyRef) variables[name] = namespace.read("ConfigMap", configMapKeyRef);
      else variables[name] = fieldRef ? field(fieldRef.fieldPath)! : expand(value!, variables);
      assert.equal(typeof variables[name], "string", `${name} has no value`);
    }
    return variables;
  }
}

/** Expands `$(NAME)` and `$$` as Kubernetes does. */
function expand(value: string, variables: Record<string, string>): string {
  return value.replace(/\$\$|\$\((\w+)\)/g, (match, name) => (name === undefined ? "$" : (variables[name] ?? match)));
}
