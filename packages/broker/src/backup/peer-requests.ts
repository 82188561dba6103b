/** Carries the requests between the backup services of two nodes, as JSON text. */
import { mapMessage, type PeerHandler, peerHandler, peerRequest, RAW_BYTES, sendPeerRequest } from "../peers/index.ts";
import type { Address, PeerNetwork } from "../ports.ts";
import type { BackupService } from "./ports.ts";

export const NOT_CONFIGURED = "remote.storage.url is not set; set it on every node, and restart the nodes";

const encoder = new TextEncoder();
const decoder = new TextDecoder();
const text = mapMessage(
  RAW_BYTES,
  (value: string) => encoder.encode(value),
  (bytes) => decoder.decode(bytes),
);
const BACKUP = peerRequest("backup", text, text);

export function askBackupPeer(
  network: PeerNetwork,
  { address, request, timeoutMs }: { readonly address: Address; readonly request: string; readonly timeoutMs: number },
  done: (response: string | Error) => void,
): void {
  sendPeerRequest({ ...BACKUP, timeoutMs }, { network }, address, request, done);
}

/** Without a service, each request gets an error as its response. */
export function backupPeerHandlers(service: BackupService | null): readonly PeerHandler[] {
  const handle = (request: string, respond: (response: string) => void) => {
    if (service === null) respond(JSON.stringify({ error: NOT_CONFIGURED }));
    else service.handlePeer(request, respond);
  };
  return [peerHandler(BACKUP, { handle })];
}
