import { createServer } from "node:net";

const HOST = "127.0.0.1";
/**
 * The search range is below the ephemeral ports (from 32768 on Linux, 49152 elsewhere). Otherwise an outgoing
 * connection could take the port of a node that is down, or even connect to itself.
 */
const BASE_MIN = 10_240;
const BASE_MAX = 32_000;
const ATTEMPTS_MAX = 100;

/**
 * Finds `count` consecutive free ports that are not `reserved`, and returns the first.
 *
 * @throws Error if there are none.
 */
export async function findFreePorts(count: number, reserved: readonly number[] = []): Promise<number> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const base = BASE_MIN + Math.floor(Math.random() * (BASE_MAX - count - BASE_MIN));
    if (reserved.some((port) => port >= base && port < base + count)) continue;
    if (await areFree(base, count)) return base;
  }
  throw new Error(`found no ${count} consecutive free ports; specify the first port with --base-port`);
}

async function areFree(base: number, count: number): Promise<boolean> {
  for (let port = base; port < base + count; port++) if (!(await isFree(port))) return false;
  return true;
}

export function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen(port, HOST, () => server.close(() => resolve(true)));
  });
}
