import { type Address, parseServer, SECURITY_PROTOCOLS } from "@chronik/common";
import type { ParsedConfig } from "@chronik/kafka-protocol/internal";

export const PROTOCOLS: readonly string[] = SECURITY_PROTOCOLS;

export interface BootstrapServer extends Address {
  /** One of {@link PROTOCOLS}, if the address starts with it, as in `SSL://host:9093`. */
  readonly protocol?: string;
}

/** Parses a comma-separated list of `host:port`, each with an optional security protocol. */
export function parseBootstrapServers(text: string): ParsedConfig<readonly BootstrapServer[]> {
  // Checked first, because the other problems quote the text.
  if (text.includes("@")) {
    return { ok: false, problem: "an address cannot contain credentials; use --sasl-username and --sasl-password" };
  }
  const servers: BootstrapServer[] = [];
  for (const server of text.split(",")) {
    const [, scheme, address] = /^(?:(.*?):\/\/)?(.*)$/s.exec(server.trim())!;
    const protocol = scheme?.toUpperCase();
    // A listener name does not reveal whether the listener uses TLS, and guessing could expose a password.
    if (protocol !== undefined && !PROTOCOLS.includes(protocol)) {
      return { ok: false, problem: `${scheme}:// is not a security protocol; omit it, or use ${PROTOCOLS.join(", ")}` };
    }
    const parsed = parseServer(address!);
    if (!parsed.ok) return parsed;
    servers.push({ ...parsed.value, ...(protocol && { protocol }) });
  }
  return { ok: true, value: servers };
}
