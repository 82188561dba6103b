import { once } from "node:events";
import { connect as connectPlain, isIP, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import { type Address, formatAddress, systemErrorCode } from "@chronik/common";
import { tryOtherPaths } from "@chronik/credentials";
import { ClientError } from "../client-error.ts";
import type { ClientSettings } from "../client-settings.ts";
import { COMMAND_LINE_ADVICE } from "./advice.ts";
import { tlsFailure } from "./tls-failure.ts";

/**
 * Connects to a broker.
 *
 * @throws ClientError UNREACHABLE with the address and the reason in parentheses, or REFUSED for a TLS mismatch, which
 * is not retriable.
 */
export async function openSocket(address: Address, settings: ClientSettings, timeoutMs: number): Promise<Socket> {
  const { tls, signal, advice = COMMAND_LINE_ADVICE } = settings;
  if (signal?.aborted) throw new ClientError("REFUSED", "the client is closed");
  const { host, port } = address;
  const where = formatAddress(address);
  const socket =
    tls === null
      ? connectPlain({ host, port })
      : connectTls({
          host,
          port,
          secureContext: tls.context,
          ...(isIP(host) === 0 && { servername: host }),
          ...(tls.servername !== undefined && { servername: tls.servername }),
          ...(tls.verifiesChain === false && { rejectUnauthorized: false }),
          ...(tls.checkIdentity && { checkServerIdentity: tls.checkIdentity }),
          ...(!tls.verifiesHost && { checkServerIdentity: () => undefined }),
        });
  if (tls?.trust !== undefined) tryOtherPaths(socket, tls.trust);
  socket.setNoDelay(true);
  let hasConnected = false;
  socket.once("connect", () => {
    hasConnected = true;
  });
  const connecting = new AbortController();
  const timer = setTimeout(() => connecting.abort(), timeoutMs);
  const close = () => {
    connecting.abort();
    socket.destroy();
  };
  signal?.addEventListener("abort", close);
  socket.once("close", () => signal?.removeEventListener("abort", close));
  try {
    await once(socket, tls === null ? "connect" : "secureConnect", { signal: connecting.signal });
    return socket;
  } catch (cause) {
    socket.destroy();
    const failure = tls && tlsFailure(cause, advice);
    if (failure) throw new ClientError("REFUSED", `${where} ${failure}`, { cause });
    // Once TCP has connected, only the TLS handshake can have failed.
    const why = hasConnected ? `no TLS response: ${advice.maybeDisableTls}` : failureReason(cause);
    throw new ClientError("UNREACHABLE", `${where} (${why})`, { cause });
  } finally {
    clearTimeout(timer);
  }
}

function failureReason(cause: unknown): string {
  const isTooLate = (cause as Error).name === "AbortError";
  return (isTooLate ? undefined : systemErrorCode(cause)) ?? "no response";
}
