/** Applies the socket limits of an HTTP agent, on which a service may rely for the order of its requests. */
import { AsyncResource } from "node:async_hooks";
import type { Agent } from "node:http";
import type { VirtualProcess } from "./virtual-process.ts";

interface Entry {
  readonly origin: string;
  /** Null once the request has started. */
  start: (() => void) | null;
}

/** An agent outlives a process, but its requests do not. */
const queues = new WeakMap<VirtualProcess, WeakMap<Agent, Set<Entry>>>();

/** Calls `start` once the agent may open a socket. It receives a function to call when the request has ended. */
export function whenAgentIsFree(
  process: VirtualProcess,
  agent: Agent,
  origin: string,
  start: (release: () => void) => void,
): void {
  if (!Number.isFinite(agent.maxSockets) && !Number.isFinite(agent.maxTotalSockets)) return start(() => {});
  const agents = queues.getOrInsertComputed(process, () => new WeakMap());
  const queue = agents.getOrInsertComputed(agent, () => new Set());
  const release = (): void => {
    if (queue.delete(entry)) startNext(agent, queue);
  };
  const entry: Entry = { origin, start: AsyncResource.bind(() => start(release)) };
  startNext(agent, queue.add(entry));
}

function startNext({ maxSockets, maxTotalSockets }: Agent, queue: ReadonlySet<Entry>): void {
  const active = [...queue].filter(({ start }) => start === null);
  if (active.length >= maxTotalSockets) return;
  const byOrigin = Map.groupBy(active, ({ origin }) => origin);
  const next = [...queue].find(({ origin, start }) => start && (byOrigin.get(origin)?.length ?? 0) < maxSockets);
  if (next === undefined) return;
  const start = next.start!;
  next.start = null;
  start();
}
