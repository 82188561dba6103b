// Lints the chart in deploy/helm/chronik, and runs real nodes from the manifests that Helm renders.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { hasMinio, NO_MINIO, startMinio } from "../../minio.ts";
import { installCommand } from "./command.ts";
import { createCertificate } from "./helm-certificates.ts";
import {
  checkAuthentication,
  checkConfirmations,
  checkExternalChanges,
  checkInvalidValues,
  checkLifecycle,
  checkNamesAndPersistence,
} from "./helm-checks.ts";
import { checkOutsideClients, EVENTS, runNodePorts } from "./helm-external.ts";
import { NAMESPACE, Namespace, RELEASE } from "./helm-namespace.ts";
import { checkDependency, checkOptions } from "./helm-options.ts";
import { Pods } from "./helm-pods.ts";
import { checkInitContainer, checkPreStopHook, checkTopicsJob } from "./helm-scripts.ts";
import { freePorts } from "./ports.ts";
import type { ExampleContext } from "./steps.ts";

const NO_HELM = "helm is not on the PATH; install Helm, for example the package kubernetes-helm from conda-forge";

const SECURE = {
  existingSecret: "mine",
  tls: { enabled: true, existingSecret: "tls" },
  sasl: { enabled: true },
  backup: { url: "s3://backups/chronik", existingSecret: "s3" },
  metrics: { serviceMonitor: { enabled: true } },
};

export async function tryHelmChart({ steps, directory, tarball, root }: ExampleContext): Promise<void> {
  const chart = join(root, "deploy/helm/chronik");
  const inNamespace = (name: string, work: (namespace: Namespace) => Promise<void>) =>
    Namespace.use({ chart, directory: join(directory, `helm-${name}`) }, work);
  const withPods = async (
    name: string,
    work: (namespace: Namespace, pods: Pods, directory: string) => Promise<void>,
  ) => {
    const { PATH } = await installCommand({ directory, tarball });
    const project = join(directory, `helm-${name}`);
    await inNamespace(name, (namespace) =>
      Pods.use({ namespace, directory: project, root, PATH }, (pods) => work(namespace, pods, project)),
    );
  };
  if (!(await steps.try("helm: lint", () => inNamespace("lint", lint)))) return;
  await steps.try("helm: invalid values are rejected", () => inNamespace("invalid", checkInvalidValues));
  await steps.try("helm: upgrades and reinstallations keep the cluster", () => inNamespace("kept", checkLifecycle));
  await steps.try("helm: only a new cluster gains authentication", () => inNamespace("sasl", checkAuthentication));
  await steps.try("helm: the backup and ACLs stay on unless confirmed", () => inNamespace("off", checkConfirmations));
  await steps.try("helm: the outside listener stays protected", () => inNamespace("external", checkExternalChanges));
  await steps.try("helm: names and persistence cannot change", () => inNamespace("names", checkNamesAndPersistence));
  await steps.try("helm: optional values", () => inNamespace("options", checkOptions));
  await steps.try("helm: use as a dependency", () => checkDependency(chart, join(directory, "helm-dependency")));
  await steps.try("helm: pods find their rack and address", () => withPods("init", checkInitContainer));
  await steps.try("helm: the preStop hook waits only while that helps", () => checkPreStopHook(chart, directory));
  await steps.try("helm: the Job fails if it is denied access", () => checkTopicsJob(chart, directory));
  await steps.try("helm: nodes run with the defaults", () => withPods("defaults", runDefaults));
  await steps.try("helm: nodes run with TLS, SASL, backup and metrics", () => withPods("secure", runSecure));
  await steps.try("helm: nodes run with node ports, racks and topics", () => withPods("outside", runNodePorts));
}

async function lint(namespace: Namespace): Promise<void> {
  if (spawnSync("helm", ["version"]).error !== undefined) throw new Error(NO_HELM);
  for (const values of [{ existingSecret: "mine", sasl: { enabled: false } }, SECURE])
    await namespace.helm("lint", values, "--strict");
}

async function runDefaults(namespace: Namespace, pods: Pods): Promise<void> {
  await namespace.apply({});
  await pods.start();
  await pods.exec(0, "echo before | chronik produce orders");
  await checkClientAccess(pods);

  const config = { "log.retention.ms": 1_209_600_000, "broker.rack": "$(POD_NAME)" };
  await namespace.apply({ config });
  await pods.rollingRestart();
  await produceAndConsume(pods);
  const settings = await pods.exec(0, "chronik configs describe --broker 0");
  assert.match(settings, /^log.retention.ms +static +1209600000$/m);
  assert.match(settings, /^broker.rack +static +\$\(POD_NAME\)$/m);
  assert.match(settings, /^min.insync.replicas +static +2$/m);

  await upgradeWhilePodIsDown(pods);

  await namespace.apply({ config, replicas: 4 });
  await pods.start();
  await pods.exec(0, "chronik member remove 3 --drain --yes");
  assert.equal(await pods.exitCode(3), 1);
  await namespace.apply({ config, removedNodes: [3] });

  await pods.killAll();
  for (const id of pods.ids) {
    rmSync(pods.volume(id), { recursive: true });
    await pods.create(id);
  }
  for (const id of pods.ids) {
    await pods.probeUntil(id, "startupProbe", ({ status, body }) => status === 503 && /policy is never/.test(body));
  }
}

/** Kubernetes deletes pod 2 although pod 0 is down. */
async function upgradeWhilePodIsDown(pods: Pods): Promise<void> {
  const canStop = (id: number) => pods.request(id, { path: "/can-stop?lease=false", port: "admin", scheme: "HTTP" });
  await pods.stop(0, "SIGTERM");
  const logged = pods.log.length;
  let isLetGo = false;
  // Unless the hook recognizes the node's reason, it gives up after its second request.
  const hook = pods.preStop(2, "--wait-min=9").finally(() => (isLetGo = true));
  const whileDown = async () => {
    // The node logs this every 10 s, which outlasts one request of the hook.
    while (!isLetGo && pods.log.slice(logged).split("request is waiting").length < 3) await sleep(200);
    await pods.exec(1, "echo written | chronik produce while-down");
    assert.ok(!isLetGo, "the hook let the second of three voters stop");
    await pods.start();
  };
  await Promise.all([hook, whileDown()]);
  assert.match((await canStop(1)).body, /node 2 holds the lease/);
  await pods.stop(2, "SIGTERM");
  await pods.start();
}

async function runSecure(namespace: Namespace, pods: Pods, directory: string): Promise<void> {
  if (!hasMinio()) throw new Error(NO_MINIO);
  const minio = await startMinio(join(directory, "minio"));
  try {
    namespace.addSecret("s3", minio.environment);
    const domain = `${RELEASE}.${NAMESPACE}.svc`;
    namespace.addSecret("tls", await createCertificate(directory, `DNS:${domain},DNS:*.${domain},IP:127.0.0.1`));
    namespace.addSecret("mine", {
      "cluster-secret": "the-cluster-secret-of-this-test",
      "admin-token": "the-admin-token-of-this-test",
      "admin-password": "a password, with] marks=\\n",
    });
    const ports = (await freePorts(3)).map((port) => 10_000 + Number(port));
    const values = {
      ...SECURE,
      external: { enabled: true, type: "LoadBalancer", hosts: ["127.0.0.1"], advertisedPorts: ports },
      topics: [EVENTS],
      backup: { ...SECURE.backup, url: minio.url },
      // Keeps the S3 client from looking for a role if the credentials do not arrive.
      extraEnv: [{ name: "AWS_EC2_METADATA_DISABLED", value: "true" }],
    };
    await namespace.apply(values);
    await pods.start();
    await pods.exec(0, "echo before | chronik produce orders");
    await pods.runJob();
    await checkOutsideClients({ namespace, pods, host: "127.0.0.1", ca: join(directory, "ca.crt"), ports });

    await namespace.apply({
      ...values,
      tls: { ...SECURE.tls, combinedPemKey: "tls-combined.pem" },
      external: { ...values.external, tlsSecret: "tls" },
    });
    await pods.rollingRestart();
    await produceAndConsume(pods);
    assert.match(await pods.exec(0, "chronik backup now"), /the backup has everything/);
    await checkClientAccess(pods);
    await checkAdminPort(namespace, pods);
  } finally {
    await pods.killAll();
    await minio.stop();
  }
}

async function produceAndConsume(pods: Pods): Promise<void> {
  await pods.exec(1, "echo after | chronik produce orders");
  assert.match(await pods.exec(2, "chronik consume orders"), /^before\nafter\n/);
  assert.doesNotMatch(pods.log, /partition offline/);
}

async function checkClientAccess(pods: Pods): Promise<void> {
  const anonymous = "CHRONIK_SASL_USERNAME= CHRONIK_SASL_PASSWORD= chronik topics list";
  await assert.rejects(pods.exec(0, anonymous), /exited with code 1\n.*(SASL|authenticat)/s);
  await pods.exec(0, "echo alice-secret | chronik users create alice --password-stdin");
  const asAlice = "chronik consume orders --user alice --password alice-secret";
  await assert.rejects(pods.exec(0, asAlice), /exited with code 1\n.*authoriz/s);
}

/** Scrapes as the ServiceMonitor tells Prometheus to. */
async function checkAdminPort(namespace: Namespace, pods: Pods): Promise<void> {
  const [endpoint] = namespace.get("ServiceMonitor").spec.endpoints;
  const scrape = {
    headers: { authorization: `Bearer ${namespace.read("Secret", endpoint.authorization.credentials)}` },
    ca: namespace.read("Secret", endpoint.tlsConfig.ca.secret),
    servername: endpoint.tlsConfig.serverName,
    rejectUnauthorized: true,
  };
  assert.match((await pods.request(0, endpoint, scrape)).body, /^chronik_backup_age_seconds/m);
  for (const path of ["/metrics", "/status", "/api/topics"]) {
    assert.equal((await pods.request(0, { ...endpoint, path })).status, 401, `${path} without the token`);
  }
  const { status } = await pods.request(0, { ...endpoint, path: "/api/topics" }, scrape);
  assert.equal(status, 401, "the token of Prometheus must not replace a user's password");
}
