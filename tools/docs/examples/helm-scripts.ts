// Runs the chart's init container, preStop hook and Job against stand-ins for the API server and the node.
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { createCertificate } from "./helm-certificates.ts";
import { TOKEN } from "./helm-containers.ts";
import { NAMESPACE, type Namespace, RELEASE } from "./helm-namespace.ts";
import type { Pods } from "./helm-pods.ts";
import { freePorts } from "./ports.ts";
import { runProgram } from "./steps.ts";

const NEEDED = "not now: the remaining voters would not form a majority";
const CORRUPT = "not now: a file that the next start needs is corrupt; see chronik status";
/** Makes every DNS lookup of the hook fail as it does without an upstream server. */
const FAILING_DNS = `
  import dns from "node:dns/promises";
  import { syncBuiltinESMExports } from "node:module";
  dns.lookup = () => Promise.reject(Object.assign(new Error("EAI_AGAIN"), { code: "EAI_AGAIN" }));
  syncBuiltinESMExports();`;
/** The arguments of a process that the hook takes for the node. */
const NODE = ["--eval", "setTimeout(() => {}, 90_000)", "start"];
const ZONE = "topology.kubernetes.io/zone";

export async function checkInitContainer(namespace: Namespace, pods: Pods, directory: string): Promise<void> {
  const certificate = await createCertificate(directory, "IP:127.0.0.1,DNS:*.kafka.example");
  namespace.addSecret("tls", certificate);
  namespace.add({
    kind: "ConfigMap",
    metadata: { name: "kube-root-ca.crt" },
    data: { "ca.crt": certificate["ca.crt"] },
  });
  const balancer = `/api/v1/namespaces/${NAMESPACE}/services/${RELEASE}-1-external`;
  const responses: Record<string, object[]> = {
    "/api/v1/nodes/host-0": [{ metadata: { labels: {} } }],
    "/api/v1/nodes/host-1": [{ metadata: { labels: { [ZONE]: "west" } } }],
    [balancer]: [{ status: { loadBalancer: {} } }, { status: { loadBalancer: { ingress: [{ ip: "2001:db8::1" }] } } }],
  };
  const api = https.createServer({ key: certificate["tls.key"], cert: certificate["tls.crt"] }, (request, response) => {
    const body = request.headers.authorization === `Bearer ${TOKEN}` && responses[request.url!]?.shift();
    response.writeHead(body ? 200 : 403).end(JSON.stringify(body || { message: "forbidden" }));
  });
  await once(api.listen(0, "127.0.0.1"), "listening");
  pods.containers.apiServer = {
    KUBERNETES_SERVICE_HOST: "127.0.0.1",
    KUBERNETES_SERVICE_PORT: `${(api.address() as AddressInfo).port}`,
  };
  try {
    await namespace.apply({ rackAwareness: { enabled: true } });
    assert.equal(await pods.prepare(1), "broker.rack=west\n");
    await assert.rejects(pods.prepare(0), /the rack is unknown.*host-0/);
    await assert.rejects(pods.prepare(2), /cannot read nodes\/host-2 from the Kubernetes API: forbidden/);
    await namespace.apply({ rackAwareness: { enabled: true, source: "pod" } });
    await assert.rejects(pods.prepare(0), /the rack is unknown.*rackAwareness.source=node/);

    const advertised = async (external: object) => {
      await namespace.apply({ external: { enabled: true, allowUnauthenticated: true, ...external } });
      return /EXTERNAL:\/\/(.*)/.exec(await pods.prepare(1))?.[1];
    };
    const secure = { type: "LoadBalancer", tlsSecret: "tls", port: 443 };
    assert.equal(await advertised({}), "127.0.0.1:31091");
    assert.equal(await advertised({ hosts: ["a", "b", "c"], advertisedPorts: [1, 2, 3] }), "b:2");
    assert.equal(await advertised({ type: "LoadBalancer" }), "[2001:db8::1]:9094");
    assert.equal(await advertised({ ...secure, domain: "kafka.example" }), "chronik-1.kafka.example:443");
    await assert.rejects(advertised({ ...secure, domain: "other.example" }), /not valid for chronik-1.other.example/);
  } finally {
    api.close();
  }
}

export async function checkPreStopHook(chart: string, directory: string): Promise<void> {
  /** Why the node cannot stop, or null for a frozen node. */
  let reason: string | null = NEEDED;
  let peerVerdict = NEEDED;
  const admin = http.createServer((_, response) => reason && response.writeHead(503).end(reason));
  const peerAdmin = http.createServer((_, response) => response.end(peerVerdict));
  const peer = http.createServer((_, response) => response.end("stopping"));
  await once(admin.listen(0, "127.0.0.1"), "listening");
  const env: NodeJS.ProcessEnv = {
    PATH: process.env.PATH,
    KAFKA_LOG_DIRS: join(directory, "frozen-node"),
    KAFKA_CHRONIK_ADMIN_HOST: "127.0.0.1",
    KAFKA_CHRONIK_ADMIN_PORT: `${(admin.address() as AddressInfo).port}`,
    KAFKA_CHRONIK_ADMIN_TOKEN: "the-token\n",
  };
  const [port] = await freePorts(1);
  const hook = (...flags: string[]) => {
    const args = [join(chart, "scripts/pre-stop.mjs"), `--port=${port}`, "--wait-min=0", ...flags];
    return runProgram(process.execPath, args, { env, timeout: 90_000 });
  };
  const nextRequest = async (running: Promise<unknown>) => {
    const [request] = (await Promise.race([once(admin, "request"), running.then(() => null)])) ?? [];
    assert.ok(request, "the hook let a needed node stop");
    assert.equal(request.headers.authorization, "Bearer the-token");
  };
  let node: ChildProcess | undefined;
  try {
    // The pod at 127.0.0.2 keeps running. A faulty node stops unless that pod reports that another one is down.
    await once(peerAdmin.listen((admin.address() as AddressInfo).port, "127.0.0.2"), "listening");
    reason = "not now: this node cannot reach a majority of the voters";
    assert.match(await hook("--service=127.0.0.2"), /not known to depend on this node/);
    reason = CORRUPT;
    const corrupt = hook("--service=127.0.0.2");
    for (let count = 0; count < 2; count++) await nextRequest(corrupt);
    peerVerdict = "yes";
    assert.match(await corrupt, /stopping the node, because each pod reports no missing node/);

    // A needed node stops before the grace period ends.
    reason = NEEDED;
    env.TERMINATION_GRACE_PERIOD_SECONDS = "4";
    assert.match(await hook("--service=127.0.0.2"), /stopping the node, because the pod's grace period of 4 s/);
    delete env.TERMINATION_GRACE_PERIOD_SECONDS;

    // Otherwise it waits until that pod is deleted too.
    const waiting = hook("--service=127.0.0.2");
    for (let count = 0; count < 3; count++) await nextRequest(waiting);
    await once(peer.listen(Number(port), "127.0.0.2"), "listening");
    await waiting;
    await once(peer.close(), "close");
    // The last pod finds only itself, also by an IPv6 address.
    await hook("--service=127.0.0.1");
    env.KAFKA_CHRONIK_ADMIN_HOST = "0.0.0.0";
    await hook("--service=::1");
    env.KAFKA_CHRONIK_ADMIN_HOST = "127.0.0.1";

    // A DNS failure ends the wait, but not at once, and appears in the node's log.
    const logFile = join(directory, "pre-stop.log");
    const log = openSync(logFile, "a");
    node = spawn(process.execPath, NODE, { env, stdio: ["ignore", log, log] });
    closeSync(log);
    env.NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(FAILING_DNS)}`;
    await hook("--service=127.0.0.2", "--wait-min=3");
    delete env.NODE_OPTIONS;
    assert.match(readFileSync(logFile, "utf8"), /waiting at most 3 s.*EAI_AGAIN.*\n.*stopping the node/);
    node.kill();
    await once(node, "exit");

    const signalOf = async (...flags: string[]) => {
      node = spawn(process.execPath, NODE, { env });
      const [[, signal]] = await Promise.all([once(node, "exit"), hook(...flags)]);
      return signal;
    };
    assert.equal(await signalOf("--now"), "SIGTERM");
    reason = null;
    assert.equal(await signalOf("--service=127.0.0.1", "--timeout=1"), "SIGKILL", "a frozen node keeps running");
  } finally {
    node?.kill();
    peer.close();
    peerAdmin.close();
    admin.close();
  }
}

export async function checkTopicsJob(chart: string, directory: string): Promise<void> {
  const bin = join(directory, "helm-job");
  mkdirSync(bin, { recursive: true });
  writeFileSync(join(bin, "chronik"), '#!/bin/sh\necho "$FAILURE" >&2\nexit 1\n', { mode: 0o755 });
  for (const kafkaError of ["SASL_AUTHENTICATION_FAILED", "CLUSTER_AUTHORIZATION_FAILED"]) {
    const env = { PATH: bin, TOPICS: "[]", FAILURE: JSON.stringify({ kafkaError, message: "denied" }) };
    const args = [join(chart, "scripts/create-topics.mjs"), "--user-wait=0"];
    await assert.rejects(runProgram(process.execPath, args, { env, timeout: 90_000 }), /exited with code 2\ndenied\n/);
  }
}
