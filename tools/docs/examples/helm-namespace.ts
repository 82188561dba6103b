// A stand-in for one namespace of a Kubernetes cluster. It serves its objects to the chart's `lookup` calls, so that
// the real Helm renders an installation, an upgrade or a reinstallation as it would against an API server.
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { parseAllDocuments } from "yaml";
import { type KeyReference, type Kind, type Manifest, ofKind } from "./helm-manifests.ts";
import { runProgram } from "./steps.ts";

export const NAMESPACE = "messaging";
export const RELEASE = "chronik";
export const IMAGE = { image: { repository: "registry.example/chronik" } };

/** Helm adds these to the objects that it creates, and does not replace an object without them. */
const OWNER = { "meta.helm.sh/release-name": RELEASE, "meta.helm.sh/release-namespace": NAMESPACE };
const KINDS: Record<string, Kind[]> = {
  v1: ["ConfigMap", "PersistentVolumeClaim", "Secret", "Service", "ServiceAccount"],
  "batch/v1": ["Job"],
  "rbac.authorization.k8s.io/v1": ["ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"],
  "apps/v1": ["StatefulSet"],
  "policy/v1": ["PodDisruptionBudget"],
  "monitoring.coreos.com/v1": ["ServiceMonitor"],
};

export class Namespace {
  readonly #objects = new Map<string, Manifest>();
  #server = createServer((request, response) => {
    const body = this.#respond(new URL(request.url!, "http://localhost").pathname);
    response.writeHead(body === undefined ? 404 : 200, { "content-type": "application/json" });
    response.end(JSON.stringify(body ?? { apiVersion: "v1", kind: "Status", reason: "NotFound", code: 404 }));
  });
  readonly #chart: string;
  readonly #directory: string;

  private constructor(chart: string, directory: string) {
    this.#chart = chart;
    this.#directory = directory;
  }

  /** Runs `work` with an empty namespace. */
  static async use(
    { chart, directory }: { chart: string; directory: string },
    work: (namespace: Namespace) => Promise<void>,
  ): Promise<void> {
    const namespace = new Namespace(chart, directory);
    await once(namespace.#server.listen(0, "127.0.0.1"), "listening");
    const config = {
      "current-context": "test",
      clusters: [
        { name: "test", cluster: { server: `http://127.0.0.1:${(namespace.#server.address() as AddressInfo).port}` } },
      ],
      contexts: [{ name: "test", context: { cluster: "test" } }],
    };
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, "kubeconfig"), JSON.stringify(config), { mode: 0o600 });
    try {
      await work(namespace);
    } finally {
      namespace.#server.close();
    }
  }

  /** Runs Helm without the caller's environment, so that it cannot reach the caller's Kubernetes cluster. */
  helm(command: string, values: object, ...args: string[]): Promise<string> {
    const file = join(this.#directory, "values.json");
    writeFileSync(file, JSON.stringify({ ...IMAGE, ...values }));
    const env = { PATH: process.env.PATH, HOME: this.#directory, KUBECONFIG: join(this.#directory, "kubeconfig") };
    return runProgram("helm", [command, ...args, this.#chart, "--namespace", NAMESPACE, "--values", file], { env });
  }

  /** Emulates `helm upgrade --install`, and creates the claims as the StatefulSet controller would. */
  async apply(values: object): Promise<void> {
    const output = await this.helm("template", values, RELEASE, "--dry-run=server", "--disable-openapi-validation");
    this.uninstall();
    for (const document of parseAllDocuments(output)) {
      const object = document.toJS();
      object.metadata.annotations = { ...object.metadata.annotations, ...OWNER };
      this.add(object);
    }
    const { metadata, spec } = this.list("StatefulSet")[0]!;
    const [claim] = spec.volumeClaimTemplates ?? [];
    for (let id = 0; claim && id < spec.replicas; id++) {
      const name = `${claim.metadata.name}-${metadata.name}-${id}`;
      if (!this.#find(claim.kind, name)) this.add({ ...claim, metadata: { ...claim.metadata, name } });
    }
  }

  /** Emulates `helm uninstall`. */
  uninstall(): void {
    for (const [key, { metadata }] of this.#objects) {
      const isKept = metadata.annotations?.["helm.sh/resource-policy"] === "keep";
      if (metadata.labels?.["app.kubernetes.io/managed-by"] === "Helm" && !isKept) this.#objects.delete(key);
    }
  }

  /** Reports all pods as ready. */
  markReady(): void {
    const set = this.get("StatefulSet");
    set.status = { readyReplicas: set.spec.replicas };
  }

  add(object: Manifest): void {
    this.#objects.set(`${object.kind}/${object.metadata.name}`, object);
  }

  addSecret(name: string, texts: Record<string, string>): void {
    const data = Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, btoa(text)]));
    this.add({ apiVersion: "v1", kind: "Secret", metadata: { name }, data });
  }

  /** @throws Error if the object does not exist. */
  get<Of extends Kind>(kind: Of, name = RELEASE): Manifest<Of> {
    const object = this.#find(kind, name);
    if (object === undefined) throw new Error(`there is no ${kind} ${name}`);
    return object;
  }

  list<Of extends Kind>(kind: Of): Manifest<Of>[] {
    return ofKind([...this.#objects.values()], kind);
  }

  delete(kind: Kind, name = RELEASE): void {
    this.#objects.delete(`${kind}/${name}`);
  }

  read(kind: "Secret" | "ConfigMap", { name, key }: KeyReference): string {
    const value = this.#find(kind, name)?.data[key];
    if (value === undefined) throw new Error(`there is no ${kind} ${name} with the key ${key}`);
    return kind === "Secret" ? atob(value) : value;
  }

  #find<Of extends Kind>(kind: Of, name: string): Manifest<Of> | undefined {
    return this.list(kind).find(({ metadata }) => metadata.name === name);
  }

  #respond(path: string): object | undefined {
    if (path === "/version") return { major: "1", minor: "28", gitVersion: "v1.28.0" };
    if (path === "/api") return { versions: ["v1"] };
    if (path === "/apis") return { groups: Object.keys(KINDS).slice(1).map(describeGroup) };
    const [, apiVersion = "", resource, name] =
      new RegExp(`^/apis?/(.*v1)(?:/namespaces/${NAMESPACE}/(\\w+)(?:/(.+))?)?$`).exec(path) ?? [];
    const resources = KINDS[apiVersion]?.map((kind) => ({ name: `${kind.toLowerCase()}s`, kind, namespaced: true }));
    if (resource === undefined) return resources && { groupVersion: apiVersion, resources };
    const kind = resources?.find((each) => each.name === resource)?.kind;
    if (kind === undefined) return undefined;
    if (name !== undefined) return this.#find(kind, name);
    return { apiVersion, kind: `${kind}List`, items: this.list(kind) };
  }
}

function describeGroup(groupVersion: string): object {
  const [name, version] = groupVersion.split("/");
  return { name, versions: [{ groupVersion, version }], preferredVersion: { groupVersion, version } };
}
