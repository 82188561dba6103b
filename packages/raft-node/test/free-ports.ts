import { randomInt } from "node:crypto";
import { createServer } from "node:net";

/**
 * Returns unused ports. Nodes must know each other's addresses before they listen, so they cannot use port 0. These are
 * below the range from which the system assigns ports, so that no other test is given one meanwhile.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports = new Set<number>();
  while (ports.size < count) {
    const port = randomInt(10_000, 20_000);
    const server = createServer();
    await new Promise((resolve) => {
      server.on("error", resolve).listen(port, "127.0.0.1", () => server.close(() => resolve(ports.add(port))));
    });
  }
  return [...ports];
}
