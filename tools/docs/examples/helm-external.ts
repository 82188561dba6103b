// Reaches real nodes through the chart's outside listener. Loopback forwarders stand in for its Services.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, createServer, type Server } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { createCertificate } from "./helm-certificates.ts";
import { type Namespace, RELEASE } from "./helm-namespace.ts";
import type { Pods } from "./helm-pods.ts";
import { freePorts, isFree } from "./ports.ts";
import { runProgram } from "./steps.ts";

interface OutsideAccess {
  readonly namespace: Namespace;
  readonly pods: Pods;
  readonly host: string;
  readonly ca: string;
  /** The ports of the load balancers. */
  readonly ports?: number[];
}

interface Forwarder {
  readonly server: Server;
  readonly port: number;
  connectionCount: number;
}

/** Each node leads one partition, so a client needs all three. */
export const EVENTS = { name: "events", partitions: 3, config: { "retention.ms": 604_800_000 } };

export async function runNodePorts(namespace: Namespace, pods: Pods, directory: string): Promise<void> {
  namespace.addSecret("outside", await createCertificate(directory, "DNS:localhost"));
  pods.containers.topologyLabels = (id) => ({ "topology.kubernetes.io/zone": `zone-${id}` });
  const values = {
    sasl: { enabled: true },
    external: { enabled: true, firstNodePort: await freeRange(), hosts: ["localhost"], tlsSecret: "outside" },
    rackAwareness: { enabled: true, source: "pod" },
    topics: [EVENTS],
  };
  await namespace.apply(values);
  // Kubernetes starts the Job together with the nodes.
  const [created] = await Promise.all([pods.runJob(), pods.start()]);
  assert.match(created, /topic events: created/);
  assert.match(await pods.exec(1, "chronik configs describe --broker 1"), /^broker.rack +static +zone-1$/m);
  await checkOutsideClients({ namespace, pods, host: "localhost", ca: join(directory, "ca.crt") });

  const { template } = namespace.get("StatefulSet").spec;
  const changed = { ...EVENTS, config: { "retention.ms": 1 } };
  await namespace.apply({ ...values, topics: [changed, { name: "bad", config: { unknown: 1 } }, { name: "added" }] });
  assert.deepEqual(namespace.get("StatefulSet").spec.template, template, "a new topic restarts the nodes");
  await assert.rejects(pods.runJob(), ({ message }: Error) => {
    assert.match(message, /exited with code 2\n.*topic added: created/s);
    assert.match(message, /chronik topics alter events --config=retention.ms=1\n/);
    assert.match(message, /unknown topic configuration unknown/);
    return true;
  });
  assert.match(await pods.exec(0, "chronik topics describe events"), /604800000/);
}

/** Produces and consumes through all Services with a password, and fails to without one. */
export async function checkOutsideClients({ namespace, pods, host, ca, ports }: OutsideAccess): Promise<void> {
  const forwarders = await Promise.all(pods.ids.map((id) => forward(namespace, pods, id, ports?.[id])));
  try {
    const { PATH, CHRONIK_SASL_PASSWORD: password } = pods.environment(0);
    const env = { PATH, CHRONIK_BOOTSTRAP_SERVER: `${host}:${forwarders[0]!.port}`, CHRONIK_TLS_CA: ca };
    const run = (command: string, more?: NodeJS.ProcessEnv) =>
      runProgram("sh", ["-c", command], { env: { ...env, ...more }, timeout: 90_000 });
    const admin = { CHRONIK_SASL_USERNAME: "admin", CHRONIK_SASL_PASSWORD: password };
    for (const id of pods.ids) await run(`echo outside-${id} | chronik produce events --partition ${id}`, admin);
    const records = (await run("chronik consume events", admin)).match(/^outside-\d$/gm);
    assert.deepEqual(records?.sort(), ["outside-0", "outside-1", "outside-2"]);
    for (const { port, connectionCount } of forwarders) assert.ok(connectionCount > 0, `no client used port ${port}`);

    const rejected = /exited with code 1\n.*(SASL|authenticat)/s;
    await assert.rejects(run("chronik consume events"), rejected);
    await assert.rejects(run("chronik consume events", { ...admin, CHRONIK_SASL_PASSWORD: "wrong" }), rejected);
  } finally {
    for (const { server } of forwarders) server.close();
  }
}

/** Forwards a port as a node's Service does. */
async function forward(
  namespace: Namespace,
  pods: Pods,
  id: number,
  balancerPort: number | undefined,
): Promise<Forwarder> {
  const { selector, ports } = namespace.get("Service", `${RELEASE}-${id}-external`).spec;
  assert.equal(ports.length, 1, "the Service exposes more than the outside listener");
  const [{ nodePort, targetPort }] = ports;
  const pod = Number(selector["statefulset.kubernetes.io/pod-name"]!.slice(RELEASE.length + 1));
  const target = pods.port(pod, targetPort);
  const server = createServer((client) => {
    forwarder.connectionCount++;
    // The client reports a broken connection.
    pipeline(client, connect(target, "127.0.0.1"), client, () => {});
  });
  const forwarder: Forwarder = { server, port: balancerPort ?? nodePort, connectionCount: 0 };
  await once(server.listen(forwarder.port, "127.0.0.1"), "listening");
  return forwarder;
}

/** Returns the first of three consecutive free ports, above those of the pods. */
async function freeRange(): Promise<number> {
  for (;;) {
    const first = 20_000 + Number((await freePorts(1))[0]);
    if ((await isFree(first)) && (await isFree(first + 1)) && (await isFree(first + 2))) return first;
  }
}
