import type { Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { sendAlert } from "./private-tls.ts";

const LINGER_MS_MAX = 1000;
/** TLS alert codes, as Java sends them. */
const BAD_CERTIFICATE = 42;
const CERTIFICATE_UNKNOWN = 46;

/**
 * Rejects a client's certificate, or the lack of one, with an alert. Without it,
 * clients assume a network error and retry forever.
 *
 * With TLS 1.2, the client is still waiting for the end of the handshake, which Node.js sends after this turn. An alert
 * before that must be unencrypted and aborts the handshake; Java would not treat a later one as a handshake failure.
 * With TLS 1.3 or a resumed session, the client has already completed the handshake.
 */
export function rejectCertificate(secured: TLSSocket, socket: Socket | undefined): void {
  const alert = secured.getPeerX509Certificate() === undefined ? BAD_CERTIFICATE : CERTIFICATE_UNKNOWN;
  secured.on("error", () => {});
  secured.resume();
  if (secured.getProtocol() === "TLSv1.3" || secured.isSessionReused()) sendAlert(secured);
  else socket?.write(Buffer.from([0x15, 3, 3, 0, 2, 2, alert]));
  setTimeout(() => secured.destroy(), LINGER_MS_MAX).unref();
}
