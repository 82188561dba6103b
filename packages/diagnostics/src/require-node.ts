/**
 * Rejects an unsupported Node.js, of which npm only warns. A node would otherwise start, and fail at its first use of a
 * newer built-in, with its data directory open. Bun and Deno report versions of Node.js that say nothing about those.
 *
 * @param versions `process.versions`
 */
export function requireNode(versions: Readonly<Record<string, string | undefined>>): void {
  const { node, bun, deno } = versions;
  if (bun !== undefined || deno !== undefined) return;
  const [major = 0, minor = 0] = `${node}`.split(".").map(Number);
  if (major < 26 || (major === 26 && minor < 14))
    throw new Error(`Chronik needs Node.js 26.14 or newer; this is ${node}`);
}
