import { createSecureContext } from "node:tls";
import { ServerError } from "@chronik/common";
import { readTlsOptions } from "@chronik/security";
import type { TlsSettings } from "../client-settings.ts";
import type { Properties } from "./properties.ts";

/**
 * Reads the `ssl.*` properties, with warnings about certificates that brokers will reject.
 *
 * @throws UsageError
 */
export async function tlsSettings(
  properties: Properties,
): Promise<{ readonly tls: TlsSettings; readonly warnings: readonly string[] }> {
  const { context, keyStore } = await readOptions(properties);
  const secureContext = createSecureContext(context);
  const tls = {
    context: secureContext,
    verifiesHost: checksHost(properties),
    presentsCertificate: keyStore !== undefined,
  };
  return { tls, warnings: keyStore?.warnings ?? [] };
}

async function readOptions(properties: Properties) {
  try {
    return await readTlsOptions(properties.values);
  } catch (error) {
    if (error instanceof ServerError) throw properties.invalidFile(error.message);
    throw error;
  }
}

/** An empty value disables host name verification, as in Kafka. */
function checksHost(properties: Properties): boolean {
  const name = "ssl.endpoint.identification.algorithm";
  const algorithm = properties.values.get(name) ?? "https";
  if (algorithm === "" || algorithm.toLowerCase() === "https") return algorithm !== "";
  throw properties.invalid(name, "must be https, or empty to disable host name verification");
}
