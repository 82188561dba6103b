/** Carries the requests between the backup services of two nodes, as JSON text. */
import { asPeerRequest, KINDS } from "../controller/index.ts";
import type { Address, PeerNetwork } from "../ports.ts";
import type { BackupService } from "./ports.ts";

export const NOT_CONFIGURED = "remote.storage.url is not set; set it on every node";

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function askBackupPeer(
  network: PeerNetwork,
  { address, request, timeoutMs }: { readonly address: Address; readonly request: string; readonly timeoutMs: number },
  done: (response: string | Error) => void,
): void {
  const onResult = (result: Uint8Array | Error) => done(result instanceof Uint8Array ? decoder.decode(result) : result);
  network.ask(address, asPeerRequest(KINDS.backup, encoder.encode(request)), onResult, { moreFollow: true, timeoutMs });
}

/** Returns false if the request is of another kind. */
export function handleBackupPeer(
  service: BackupService | null,
  request: Uint8Array,
  send: (bytes: Uint8Array) => void,
): boolean {
  if (request[0] !== KINDS.backup) return false;
  const respond = (response: string) => send(encoder.encode(response));
  if (service === null) respond(JSON.stringify({ error: NOT_CONFIGURED }));
  else service.handlePeer(decoder.decode(request.subarray(1)), respond);
  return true;
}
