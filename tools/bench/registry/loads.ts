import { once } from "node:events";
import { Agent, type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";

const FIELDS = 20;
const WRITERS = 4;

/** Resolves to the id of each subject's schema. */
export async function registerSubjects(url: string, count: number, signal: AbortSignal): Promise<number[]> {
  const ids: number[] = [];
  let next = 0;
  await withConnections(WRITERS, async (agent) => {
    while (next < count) {
      signal.throwIfAborted();
      const index = next++;
      const fields = Array.from({ length: FIELDS }, (_, field) => ({ name: `field${field}`, type: "string" }));
      const schema = JSON.stringify({ type: "record", name: recordName(index), fields });
      const response = await send(agent, `${url}/subjects/bench-${index}/versions`, JSON.stringify({ schema }));
      ids[index] = (JSON.parse(response) as { id: number }).id;
    }
  });
  return ids;
}

/** Looks up random ids, checks each response, and resolves to the lookups per second. */
export async function measureLookups(
  url: string,
  ids: readonly number[],
  { connections, seconds, signal }: { connections: number; seconds: number; signal: AbortSignal },
): Promise<number> {
  const startMs = performance.now();
  let count = 0;
  await withConnections(connections, async (agent) => {
    for (; performance.now() < startMs + 1000 * seconds; count++) {
      signal.throwIfAborted();
      const index = Math.floor(Math.random() * ids.length);
      const response = await send(agent, `${url}/schemas/ids/${ids[index]}`);
      if (!response.includes(recordName(index))) throw new Error(`${url} has another schema with id ${ids[index]}`);
    }
  });
  return (1000 * count) / (performance.now() - startMs);
}

function recordName(index: number): string {
  return `Record${index}_`;
}

async function withConnections(count: number, work: (agent: Agent) => Promise<void>): Promise<void> {
  const agent = new Agent({ keepAlive: true });
  try {
    await Promise.all(Array.from({ length: count }, () => work(agent)));
  } finally {
    agent.destroy();
  }
}

async function send(agent: Agent, url: string, body?: string): Promise<string> {
  const options = body === undefined ? {} : { method: "POST", headers: { "content-type": "application/json" } };
  const [response] = (await once(request(url, { agent, ...options }).end(body), "response")) as [IncomingMessage];
  const content = await text(response);
  if (response.statusCode !== 200) throw new Error(`${url}: status ${response.statusCode}: ${content}`);
  return content;
}
