import { PORT_MAX, type Setting, type Settings } from "@chronik/common";
import { declaredListeners } from "./declared-listeners.ts";

/** `--port` and `--raft-port`. Each changes the port of one listener. */
export interface PortFlags {
  readonly port?: string;
  readonly raftPort?: string;
}

/**
 * Returns `listeners` with these ports. A flag never weakens a listener: the listener keeps its name, and with it its
 * security protocol and its prefixed settings, and is never bound to more interfaces than it was configured with.
 * If `listeners` omits the controller listener, it stays implicit, and `resolveListeners` applies `--raft-port`.
 *
 * @param below The settings with lower precedence than the flags.
 */
export function listenersWith({ port, raftPort }: PortFlags, below: readonly Setting[]): Settings {
  if (raftPort !== undefined && !(/^\d+$/.test(raftPort) && Number(raftPort) <= PORT_MAX)) {
    return { settings: [], problems: [`--raft-port: "${raftPort}" is not a port from 0 to ${PORT_MAX}`] };
  }
  const { clients, controller } = declaredListeners(below);
  if (port === undefined && (raftPort === undefined || controller === undefined)) return { settings: [], problems: [] };
  if (port !== undefined && clients.length > 1 && clients.some(({ protocol }) => protocol !== "PLAINTEXT")) {
    const names = clients.map(({ name }) => name).join(", ");
    const problem =
      `--port: cannot replace the listeners ${names}, because not all of them are PLAINTEXT; change the ` +
      "port in listeners instead";
    return { settings: [], problems: [problem] };
  }
  const name = clients.length === 1 && clients[0]!.text.includes("://") ? clients[0]!.name : "PLAINTEXT";
  const forClients = port === undefined ? clients.map(({ text }) => text) : [`${name}://localhost:${port}`];
  const forNodes = raftPort === undefined ? controller?.text : controller?.text.replace(/(:\d*)?$/, `:${raftPort}`);
  const origin = port === undefined ? "--raft-port" : "--port";
  return {
    settings: [{ name: "listeners", value: forClients.concat(forNodes ?? []).join(","), origin }],
    problems: [],
  };
}
