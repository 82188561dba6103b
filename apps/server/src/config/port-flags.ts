import type { Setting, Settings } from "@chronik/common";
import { type DeclaredListeners, declaredListeners } from "./declared-listeners.ts";

/** `--port` and `--raft-port`. Each overrides a part of `listeners`. */
export interface PortFlags {
  readonly port?: string;
  readonly raftPort?: string;
}

/**
 * Returns `listeners` with these ports. A flag never weakens a listener: the listener keeps its name, and with it its
 * security protocol and its prefixed settings, and is never bound to more interfaces than it was configured with.
 *
 * @param below The settings with lower precedence than the flags.
 */
export function listenersWith({ port, raftPort }: PortFlags, below: readonly Setting[]): Settings {
  if (port === undefined && raftPort === undefined) return { settings: [], problems: [] };
  const declared = declaredListeners(below);
  const { clients, controller } = declared;
  if (port !== undefined && clients.length > 1 && clients.some(({ protocol }) => protocol !== "PLAINTEXT")) {
    const names = clients.map(({ name }) => name).join(", ");
    const problem =
      `--port: cannot replace the listeners ${names}, because not all of them are PLAINTEXT; change the ` +
      "port in listeners instead";
    return { settings: [], problems: [problem] };
  }
  const name = clients.length === 1 && clients[0]!.text.includes("://") ? clients[0]!.name : "PLAINTEXT";
  const forClients = port === undefined ? clients.map(({ text }) => text) : [`${name}://localhost:${port}`];
  const forNodes = raftPort === undefined ? (controller?.text ?? []) : controllerAt(raftPort, declared);
  const origin = port === undefined ? "--raft-port" : "--port";
  return { settings: [{ name: "listeners", value: forClients.concat(forNodes).join(","), origin }], problems: [] };
}

function controllerAt(port: string, { controller, controllerName }: DeclaredListeners): string {
  return `${controller?.text.replace(/:\d*$/, "") ?? `${controllerName}://0.0.0.0`}:${port}`;
}
