import { once } from "node:events";
import { createServer } from "node:http";
import type { ReadOutcome } from "@chronik/raft-core";
import { Counter, type Increment } from "./counter.ts";
import { startReplica } from "./replica.ts";

type Reply = [status: number, text: string];

const id = Number(process.argv[2]);
const host = "127.0.0.1";
const basePort = Number(process.env.BASE_PORT ?? 8000);
const nodes = (process.env.NODES ?? "1,2,3").split(",").map(Number);
const peers = new Map(nodes.map((node) => [node, { host, port: basePort + 10 + node }]));
if (!peers.has(id)) throw new Error(`pass the node id as an argument: one of ${nodes}`);

const counter = new Counter().setMaxListeners(0); // Each waiting request is a listener.
const loop = await startReplica(id, peers, counter);

async function increment({ client, sequence }: Increment): Promise<Reply> {
  // Validate before proposing: once a command is committed, every node has to apply it.
  if (client === "" || !Number.isSafeInteger(sequence) || sequence < 1) return [400, "pass client and sequence"];
  const proposal = loop.propose([new TextEncoder().encode(JSON.stringify({ client, sequence }))]);
  if (!proposal.ok) return [503, `rejected: ${proposal.reason}`];
  // Accepted is not committed. Respond only once this node has applied the increment.
  const signal = AbortSignal.timeout(3000);
  try {
    while (counter.sequenceOf(client) < sequence) await once(counter, "change", { signal });
  } catch {
    return [504, "outcome unknown: send the same request again"];
  }
  const latest = counter.latest.get(client)!;
  return latest.sequence === sequence ? [200, `${latest.value}`] : [409, "this client has sent a later increment"];
}

async function read(): Promise<Reply> {
  const outcome = await new Promise<ReadOutcome>((resolve) => loop.readIndex(resolve));
  return outcome.ok ? [200, `${counter.value}`] : [503, `rejected: ${outcome.reason}`];
}

function changeMembers(kind: string | null, node: number): Reply {
  if (kind !== "addLearner" && kind !== "addVoter" && kind !== "remove") return [400, "unknown kind"];
  if (!peers.has(node)) return [400, `node ${node} has no address: add it to NODES`];
  const change = loop.changeMembership([{ kind, node }]);
  return change.ok ? [202, "accepted"] : [503, `rejected: ${change.reason}`];
}

function members(): Reply {
  const { configuration, configurationIndex, commit } = loop.status();
  const state = configurationIndex <= commit ? "committed" : "pending";
  return [200, `voters [${configuration.voters}], learners [${configuration.learners}], ${state}`];
}

function route(method: string | undefined, url: string): Reply | Promise<Reply> {
  const [path, search] = url.split("?");
  const query = new URLSearchParams(search);
  if (method === "POST" && path === "/increment") {
    return increment({ client: query.get("client") ?? "", sequence: Number(query.get("sequence")) });
  }
  if (method === "GET" && path === "/value") return read();
  if (method === "POST" && path === "/members") return changeMembers(query.get("kind"), Number(query.get("node")));
  if (method === "GET" && path === "/members") return members();
  return [404, "not found"];
}

createServer(async (request, response) => {
  const [status, text] = await route(request.method, request.url ?? "");
  response.writeHead(status).end(`${text}\n`);
}).listen(basePort + id, host, () => console.log(`node ${id} (pid ${process.pid}) serves port ${basePort + id}`));
