/** Stands in for Docker or systemd: lets the commands of a cluster file act on processes that this process owns. */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { fileURLToPath } from "node:url";
import type { Cluster } from "../src/cluster.ts";

const CLIENT = fileURLToPath(new URL("./control-client.ts", import.meta.url));

/** What to do for each command, by its name. The command fails if its function does. */
export type Actions = Record<string, (nodeId: number) => unknown>;

export interface ControlServer {
  /** The `commands` of a cluster file. */
  readonly commands: Record<string, string[]>;
  /** Each command that has arrived, such as `kill 2`. */
  readonly received: string[];
  close(): void;
}

export async function serveControl(actions: Actions): Promise<ControlServer> {
  const received: string[] = [];
  const server = createServer((socket) => {
    // The tool kills a command that exceeds its time limit.
    socket.on("error", () => socket.destroy());
    socket.setEncoding("utf8").once("data", async (request: string) => {
      received.push(request);
      const [action, nodeId] = request.split(" ");
      try {
        await actions[action!]!(Number(nodeId));
        socket.end("done");
      } catch (error) {
        socket.end((error as Error).message);
      }
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const port = String((server.address() as AddressInfo).port);
  const commands = Object.keys(actions).map((name) => [name, [process.execPath, CLIENT, port, name, "{id}"]]);
  return { commands: Object.fromEntries(commands), received, close: () => server.close() };
}

/** Returns the actions for Chronik nodes that are all running. Starting a running node does nothing. */
export function actionsOf(cluster: Cluster): Actions {
  const down = new Set<number>();
  return {
    kill: (nodeId) => cluster.kill([nodeId]).then(() => down.add(nodeId)),
    stop: (nodeId) => cluster.stop([nodeId]).then(() => down.add(nodeId)),
    start: (nodeId) => down.delete(nodeId) && cluster.start([nodeId]),
    pause: (nodeId) => cluster.pause(nodeId),
    resume: (nodeId) => cluster.resume(nodeId),
  };
}
