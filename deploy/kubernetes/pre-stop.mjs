// The preStop hook. Keeps a node running while the quorum or a partition depends on it.
//
// Kubernetes deletes the pod with the highest number at the start of an upgrade, even if another pod is down. A
// deletion cannot be undone, so the pod has a grace period of hours, and this hook waits for the other pod to return.
//
// It waits that long only while it has evidence that waiting helps: the node reports that the cluster depends on it
// because another node is missing, and the Service has a pod that is not being deleted. It gives up once it has had no
// evidence for --wait-min seconds. That ends the wait if the whole cluster is shut down or this node is the faulty one,
// and outlasts a short failure of DNS or an election.
//
// It also gives up shortly before the grace period ends, because Kubernetes would then kill the node two seconds after
// SIGTERM, in the middle of its shutdown.
//
// Kubernetes does not probe a terminating pod, so the hook kills a frozen node. That needs shareProcessNamespace,
// because process 1 cannot be killed from inside its container.
//
// deploy/kubernetes and the Helm chart have identical copies of this file, because users copy either directory alone.
// A symbolic link would not survive that, and Kustomize rejects one that leaves its directory.
import { spawn } from "node:child_process";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { appendFileSync, readdirSync, readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";

const { values: flags } = parseArgs({
  options: {
    // The headless Service, which resolves to all pods, and the port on which their hooks report that they wait.
    service: { type: "string" },
    port: { type: "string", default: "9293" },
    // Seconds to wait without evidence that it helps. Pods that were deleted together restart in turn meanwhile.
    "wait-min": { type: "string", default: "270" },
    // Seconds without a response after which the node counts as frozen.
    timeout: { type: "string", default: "50" },
    // For an operator: shuts the node down although the cluster depends on it, which also ends a waiting hook.
    now: { type: "boolean" },
  },
});
const { env } = process;
const STOPPING = "stopping";
const SHUTDOWN_SECONDS_MAX = 300;
/** A variable instead of a flag, which an older hook would reject when a rollback replaces it in a running pod. */
const GRACE_SECONDS = Number(env.TERMINATION_GRACE_PERIOD_SECONDS ?? Number.POSITIVE_INFINITY);
/** Leaves time for one more request to the node, and for its shutdown. */
const WAIT_SECONDS_MAX = Math.max(GRACE_SECONDS - SHUTDOWN_SECONDS_MAX, GRACE_SECONDS / 4);
const PEER_TIMEOUT_MS = 5000;
/** The responses of /can-stop which mean that another node is down, lagging or about to stop. */
const DEPENDED_ON = /would not form a majority|too few other replicas|no controller would remain/;
const ADMIN = {
  protocol: env.KAFKA_CHRONIK_ADMIN_SSL === "true" ? "https:" : "http:",
  port: env.KAFKA_CHRONIK_ADMIN_PORT ?? 9292,
  // The certificate names no IP address.
  rejectUnauthorized: false,
};

/** @param {http.RequestOptions} options @returns {Promise<{ status: number, body: string }>} */
async function get(options) {
  const client = options.protocol === "https:" ? https : http;
  const [response] = await once(client.get({ agent: false, ...options }), "response");
  return { status: response.statusCode, body: await text(response) };
}

/** Takes the lease to stop if the node can stop. @returns {Promise<{ status: number, body: string }>} */
function requestStop() {
  const token = env.KAFKA_CHRONIK_ADMIN_TOKEN?.trim();
  return get({
    ...ADMIN,
    host: "127.0.0.1",
    path: "/can-stop?wait=5",
    headers: token ? { authorization: `Bearer ${token}` } : {},
    signal: AbortSignal.timeout(flags.timeout * 1000),
  });
}

/**
 * Checks one pod of the Service, which may be this one.
 *
 * @param {string} host
 * @param {boolean} needsWitness Whether the pod's node must also report that another node is missing.
 * @returns {Promise<void>} Rejects unless the pod is reachable and is not being deleted.
 */
async function checkPod(host, needsWitness) {
  const signal = AbortSignal.timeout(PEER_TIMEOUT_MS);
  const { body } = await get({ host, port: flags.port, signal }).catch((error) => {
    // No hook listens there. A sidecar accepts the connection first, and then resets it.
    if (error.code === "ECONNREFUSED" || error.code === "ECONNRESET") return {};
    throw error;
  });
  if (body === STOPPING) throw new Error("is being deleted");
  if (!needsWitness) return;
  const verdict = await get({ ...ADMIN, host, path: "/can-stop?lease=false", signal });
  if (!DEPENDED_ON.test(verdict.body)) throw new Error("reports no missing node");
}

/**
 * @param {string} reason Why the node cannot stop.
 * @returns {Promise<string | null>} Why waiting may not help, or null if it does.
 */
async function findDoubt(reason) {
  // A node with a corrupt file reports only that, even if the cluster also depends on it.
  const needsWitness = /is corrupt/.test(reason);
  if (!needsWitness && !DEPENDED_ON.test(reason)) return "the cluster is not known to depend on this node";
  try {
    const pods = await lookup(flags.service, { all: true });
    await Promise.any(pods.map(({ address }) => checkPod(address, needsWitness)));
    return null;
  } catch (error) {
    if (!(error instanceof AggregateError)) return `cannot resolve the Service: ${error.message}`;
    return `each pod ${[...new Set(error.errors.map(describePodError))].join(", or ")}`;
  }
}

/** @param {Error & { code?: string }} error @returns {string} */
function describePodError({ code, message }) {
  return code === undefined ? message : `is unreachable (${code})`;
}

/** @returns {Promise<"stop" | "frozen">} */
async function waitToStop() {
  let evidenceAtMs = performance.now();
  for (let reported; ; await sleep(500)) {
    let reason;
    try {
      const { status, body } = await requestStop();
      if (status === 200) return "stop";
      reason = body.trim();
    } catch (error) {
      if (error.name === "AbortError") return "frozen";
      // The node has not opened its admin port yet, or has closed it, so nothing depends on it.
      if (error.code === "ECONNREFUSED") return "stop";
      reason = `/can-stop failed: ${error.message}`;
    }
    if (process.uptime() >= WAIT_SECONDS_MAX) {
      report(`stopping the node, because the pod's grace period of ${GRACE_SECONDS} s is about to end (${reason})`);
      return "stop";
    }
    const doubt = await findDoubt(reason);
    if (doubt === null) {
      evidenceAtMs = performance.now();
    } else if (performance.now() - evidenceAtMs >= flags["wait-min"] * 1000) {
      report(`stopping the node, because ${doubt} (${reason})`);
      return "stop";
    }
    const plan = doubt === null ? "until the other nodes are back" : `at most ${flags["wait-min"]} s, because ${doubt}`;
    if (plan !== reported) report(`waiting ${plan} (${reason})`);
    reported = plan;
  }
}

/** Writes to the node's log, because Kubernetes discards the output of a hook. @param {string} message */
function report(message) {
  try {
    appendFileSync(`/proc/${findNode()}/fd/2`, `preStop hook: ${message}\n`);
  } catch (error) {
    console.error(`${message}; cannot write to the node's log: ${error.message}`);
  }
}

/** Returns the process id of the node that uses this container's data directory. @returns {string | undefined} */
function findNode() {
  const has = (pid, file, entry) => readFileSync(`/proc/${pid}/${file}`, "utf8").split("\0").includes(entry);
  return readdirSync("/proc").find((pid) => {
    try {
      return has(pid, "cmdline", "start") && has(pid, "environ", `KAFKA_LOG_DIRS=${env.KAFKA_LOG_DIRS}`);
    } catch {
      // The entry is no process, has exited, or belongs to another user.
      return false;
    }
  });
}

/** Kills a process unless it exits in time. Outlives the hook. @param {string} pid @param {number} seconds */
function killAfter(pid, seconds) {
  const script = 'n=$2; while [ $((n -= 1)) -ge 0 ]; do sleep 1 && kill -0 "$1" || exit; done; kill -KILL "$1"';
  spawn("sh", ["-c", script, "sh", pid, String(seconds)], { detached: true, stdio: "ignore" }).unref();
}

if (flags.now) {
  process.kill(Number(findNode()), "SIGTERM");
  process.exit(0);
}
const reporter = http.createServer((_, response) => response.end(STOPPING));
reporter.on("error", (error) => report(`cannot report to other pods that this one stops: ${error.message}`));
// Without a host, it listens on IPv6 too. Otherwise a pod's IPv6 address would look like a pod that keeps running.
const host = env.KAFKA_CHRONIK_ADMIN_HOST;
reporter.listen(Number(flags.port), host === "0.0.0.0" ? undefined : host);
const result = await waitToStop();
const pid = findNode();
if (pid !== undefined) killAfter(pid, result === "frozen" ? 1 : SHUTDOWN_SECONDS_MAX);
process.exit(0);
