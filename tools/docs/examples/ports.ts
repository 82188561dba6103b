import { createServer } from "node:net";

/**
 * Returns four-digit ports, so that tables align as on the pages. They are below the ephemeral range, so the system
 * cannot reassign one while its node is down.
 */
export async function freePorts(count: number): Promise<string[]> {
  const ports = new Set<string>();
  while (ports.size < count) {
    const port = 5000 + Math.floor(Math.random() * 4999);
    if (await isFree(port)) ports.add(String(port));
  }
  return [...ports];
}

export function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
