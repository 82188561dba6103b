// Checks the manifests that the chart's optional values give, and its use as a dependency.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, parseAllDocuments } from "yaml";
import { type Kind, type Manifest, ofKind } from "./helm-manifests.ts";
import { IMAGE, Namespace, RELEASE } from "./helm-namespace.ts";

interface Rendering {
  readonly objects: Manifest[];
  all<Of extends Kind>(kind: Of): Manifest<Of>[];
}

async function render(namespace: Namespace, values: object, ...flags: string[]): Promise<Rendering> {
  const output = await namespace.helm("template", values, RELEASE, ...flags);
  // An empty document gives null.
  const objects: Manifest[] = parseAllDocuments(output).flatMap((document) => document.toJS() ?? []);
  return { objects, all: (kind) => ofKind(objects, kind) };
}

export async function checkOptions(namespace: Namespace): Promise<void> {
  const base = { existingSecret: "mine", sasl: { enabled: true } };
  const nodeAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [] };
  const plain = await render(namespace, base);
  const { objects, all } = await render(namespace, {
    ...base,
    commonLabels: { team: "data" },
    commonAnnotations: { owner: "data" },
    affinity: { nodeAffinity },
    topologySpreadConstraints: [{ topologyKey: "rack", maxSkew: 1, whenUnsatisfiable: "DoNotSchedule" }],
    imagePullSecrets: [{ name: "own" }],
    global: { imagePullSecrets: ["shared"] },
    securityContext: { readOnlyRootFilesystem: false },
    serviceAccount: { create: true, annotations: { role: "backup" } },
    podAnnotations: { mesh: "on", logs: "json" },
    topicsPodAnnotations: { mesh: "off" },
    podLabels: { tier: "bus" },
    config: { "super.users": "User:app" },
    extraEnv: [
      { name: "KAFKA_SUPER_USERS", valueFrom: { secretKeyRef: { name: "mine", key: "users" } } },
      { name: "KAFKA_AUTHORIZER_CLASS_NAME", valueFrom: { configMapKeyRef: { name: "mine", key: "authorizer" } } },
      { name: "KAFKA_SASL_ENABLED_MECHANISMS", value: "SCRAM-SHA-256" },
    ],
    topics: [{ name: "orders", replicationFactor: 2, config: { "min.insync.replicas": 1 } }],
    external: {
      enabled: true,
      type: "LoadBalancer",
      sourceRanges: ["203.0.113.0/24"],
      annotations: { dns: "{pod}.example" },
      perNodeAnnotations: [{ ip: "a" }, { ip: "b" }, { ip: "c" }],
    },
  });
  const pod = all("StatefulSet")[0]!.spec.template;
  const plainPod = plain.all("StatefulSet")[0]!.spec.template;
  for (const { kind, metadata } of objects) {
    assert.deepEqual([metadata.labels?.team, metadata.annotations?.owner], ["data", "data"], kind);
  }
  const immutable = ({ spec }: Manifest<"StatefulSet">) => [
    spec.selector,
    spec.serviceName,
    spec.podManagementPolicy,
    spec.volumeClaimTemplates,
  ];
  assert.deepEqual(immutable(all("StatefulSet")[0]!), immutable(plain.all("StatefulSet")[0]!));
  const { selector } = all("StatefulSet")[0]!.spec;
  assert.deepEqual(pod.metadata.labels, { ...selector.matchLabels, team: "data", tier: "bus" });
  assert.deepEqual(pod.spec.affinity, { ...plainPod.spec.affinity, nodeAffinity });
  assert.deepEqual(pod.spec.topologySpreadConstraints[0].labelSelector, selector);
  assert.deepEqual(pod.spec.imagePullSecrets, [{ name: "own" }, { name: "shared" }]);
  const [container] = pod.spec.containers;
  const { securityContext } = plainPod.spec.containers[0];
  assert.deepEqual(container.securityContext, { ...securityContext, readOnlyRootFilesystem: false });
  assert.equal(all("ServiceAccount")[0]!.metadata.annotations?.role, "backup");
  const job = all("Job")[0]!.spec.template.metadata;
  assert.notEqual(job.labels["app.kubernetes.io/name"], "chronik");
  assert.deepEqual([job.labels.tier, job.annotations], ["bus", { mesh: "off", logs: "json" }]);

  const variables = new Map(container.env.map((variable) => [variable.name, variable]));
  assert.equal(variables.size, container.env.length, "a variable occurs twice");
  assert.equal(container.args?.at(-1), "super.users=User:app;User:admin");
  assert.equal(variables.get("KAFKA_SUPER_USERS")?.value, "$(EXTRA_KAFKA_SUPER_USERS);User:admin");
  assert.equal(variables.get("EXTRA_KAFKA_SUPER_USERS")?.valueFrom?.secretKeyRef?.key, "users");

  const service = all("Service").find(({ metadata }) => metadata.name === "chronik-1-external")!;
  assert.deepEqual(service.metadata.annotations, { owner: "data", dns: "chronik-1.example", ip: "b" });
  assert.deepEqual(service.spec.loadBalancerSourceRanges, ["203.0.113.0/24"]);
  assert.equal(all("Role")[0]!.rules[0].resourceNames[1], service.metadata.name);
  assert.equal(all("RoleBinding")[0]!.subjects[0].name, pod.spec.serviceAccountName);
  assert.ok(!container.volumeMounts.some(({ name }) => name === "chronik-api"), "the node gets the API token");

  const { periodSeconds, failureThreshold, terminationGracePeriodSeconds } = container.livenessProbe;
  assert.ok(periodSeconds * failureThreshold + terminationGracePeriodSeconds <= 60, "a frozen node restarts too late");

  const rack = (version: string) =>
    render(namespace, { ...base, rackAwareness: { enabled: true } }, "--kube-version", version);
  const [older, newer] = [await rack("1.34.0"), await rack("v1.35.1-gke.1")];
  assert.deepEqual(older.all("ClusterRole")[0]!.rules, [{ apiGroups: [""], verbs: ["get"], resources: ["nodes"] }]);
  assert.equal(older.all("ClusterRoleBinding")[0]!.subjects[0].name, older.all("ServiceAccount")[0]!.metadata.name);
  assert.deepEqual([newer.all("ClusterRole"), newer.all("ServiceAccount")], [[], []]);

  // "helm upgrade --reuse-values" lacks the values that the installed chart did not have.
  const added = ["enabled", "external", "rackAwareness", "serviceAccount", "podDisruptionBudget", "securityContext"];
  const missing = Object.fromEntries([...added, "terminationGracePeriodSeconds"].map((value) => [value, null]));
  const reused = await render(namespace, { ...base, ...missing, persistence: { enabled: null } });
  assert.deepEqual(reused.objects, plain.objects);
}

export async function checkDependency(chart: string, directory: string): Promise<void> {
  const parent = join(directory, "shop");
  mkdirSync(join(parent, "charts"), { recursive: true });
  cpSync(chart, join(parent, "charts/chronik"), { recursive: true });
  const { version } = parse(readFileSync(join(chart, "Chart.yaml"), "utf8"));
  const dependOn = (...aliases: string[]) => {
    const dependencies = aliases.map((alias) => ({ name: "chronik", version, alias, condition: `${alias}.enabled` }));
    const metadata = { apiVersion: "v2", name: "shop", version, dependencies };
    writeFileSync(join(parent, "Chart.yaml"), JSON.stringify(metadata));
  };
  const shared = { ...IMAGE, enabled: true, existingSecret: "mine", sasl: { enabled: true } };
  const named = (fullnameOverride: string) => ({ ...shared, fullnameOverride });
  await Namespace.use({ chart: parent, directory }, async (namespace) => {
    const apps = async (logs: object) => {
      const { all } = await render(namespace, { global: { any: 1 }, orders: named("orders"), logs });
      return all("StatefulSet").map(({ spec }) => spec.selector.matchLabels["app.kubernetes.io/name"]);
    };
    dependOn("orders", "logs");
    assert.deepEqual(await apps({ enabled: false }), ["orders"]);
    assert.deepEqual((await apps(named("logs"))).sort(), ["logs", "orders"]);
    await assert.rejects(render(namespace, { orders: named(""), logs: named("") }), /would both have the name chronik/);

    await namespace.apply({ orders: named("bus"), logs: { enabled: false } });
    const specs = () => (["StatefulSet", "Service"] as const).map((kind) => namespace.get(kind, "bus").spec);
    const before = specs();
    dependOn("kafka", "logs");
    const renamed = namespace.apply({ kafka: named("kafka"), logs: { enabled: false } });
    await assert.rejects(renamed, /rename the cluster from bus to kafka/);
    await namespace.apply({ kafka: named("bus"), logs: { ...named("logs"), addCluster: "logs" } });
    assert.deepEqual(specs(), before, "another alias changes the cluster");
    await namespace.apply({ kafka: named("bus"), logs: named("logs") });
  });
}
