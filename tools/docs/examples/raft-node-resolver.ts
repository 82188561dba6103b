// Loaded into each pod of raft-node-pods.ts. It resolves a name from the file of that name in NAMES_DIRECTORY, and
// never asks a name server.
import dns, { type LookupAddress } from "node:dns";
import { readFile } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";

type Callback = (error: Error | null, found?: LookupAddress[]) => void;

/** `node:net` always asks for all addresses. */
function lookup(host: string, _options: unknown, callback: Callback): void {
  if (isIP(host)) return process.nextTick(callback, null, [{ address: host, family: 4 }]);
  readFile(join(process.env.NAMES_DIRECTORY!, host), "utf8", (cause, address) => {
    if (cause === null && isIP(address)) callback(null, [{ address, family: 4 }]);
    else callback(Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`, { cause }), { code: "ENOTFOUND" }));
  });
}

Object.assign(dns, { lookup });
