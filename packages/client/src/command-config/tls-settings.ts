import { readFile } from "node:fs/promises";
import { createSecureContext } from "node:tls";
import { ServerError, UsageError } from "@chronik/common";
import { decodePem, readTlsOptions } from "@chronik/credentials";
import type { TlsSettings } from "../client-settings.ts";
import type { Properties } from "./properties.ts";

/** Paths of PEM files, which replace the stores in the properties. */
export interface TlsOverrides {
  readonly tlsCa?: string;
  /** May also contain the private key. */
  readonly tlsCert?: string;
  readonly tlsKey?: string;
}

/** A property that an option replaces. An empty value unsets it. */
type Replacement = readonly [name: string, value: string, option: string];

/**
 * Reads the `ssl.*` properties, with warnings about certificates that brokers will reject.
 *
 * @throws UsageError
 */
export async function tlsSettings(
  properties: Properties,
  overrides: TlsOverrides,
): Promise<{ readonly tls: TlsSettings; readonly warnings: readonly string[] }> {
  const { context, keyStore } = await readOptions(properties, await replacementsOf(overrides));
  const secureContext = createSecureContext(context);
  const tls = {
    context: secureContext,
    trust: context,
    verifiesHost: checksHost(properties),
    presentsCertificate: keyStore !== undefined,
  };
  return { tls, warnings: keyStore?.warnings ?? [] };
}

async function replacementsOf({ tlsCa, tlsCert, tlsKey }: TlsOverrides): Promise<Replacement[]> {
  const replacements: Replacement[] = [];
  const empty = [tlsCa, tlsCert, tlsKey].indexOf("");
  if (empty >= 0) throw new UsageError(`${["--tls-ca", "--tls-cert", "--tls-key"][empty]} must name a file`);
  if (tlsCa !== undefined) {
    replacements.push(["ssl.truststore.location", tlsCa, "--tls-ca"], ["ssl.truststore.certificates", "", "--tls-ca"]);
  }
  if (tlsCert !== undefined) {
    const isSplit = tlsKey !== undefined;
    replacements.push(
      ["ssl.keystore.location", isSplit ? "" : tlsCert, "--tls-cert"],
      ["ssl.keystore.certificate.chain", isSplit ? await readPem(tlsCert, "--tls-cert") : "", "--tls-cert"],
      ["ssl.keystore.key", isSplit ? await readPem(tlsKey, "--tls-key") : "", "--tls-key"],
    );
  } else if (tlsKey !== undefined) throw new UsageError("--tls-key needs a certificate; add --tls-cert");
  return replacements;
}

async function readPem(file: string, option: string): Promise<string> {
  const bytes = await readFile(file).catch((cause: Error) => {
    throw new UsageError(`${option}: ${cause.message}`, { cause });
  });
  const pem = decodePem(bytes) ?? { problem: "is not a PEM file" };
  if ("problem" in pem) throw new UsageError(`${option}: ${file} ${pem.problem}`);
  return pem.text;
}

async function readOptions(properties: Properties, replacements: readonly Replacement[]) {
  try {
    return await readTlsOptions(
      new Map([...properties.values, ...replacements.map(([name, value]) => [name, value] as const)]),
    );
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    const [name, , option] = replacements.find(([each]) => error.message.startsWith(each)) ?? [];
    throw name === undefined
      ? properties.invalidFile(error.message)
      : properties.error(error.message.replace(name, option!));
  }
}

/** An empty value disables host name verification, as in Kafka. */
function checksHost(properties: Properties): boolean {
  const name = "ssl.endpoint.identification.algorithm";
  const algorithm = properties.values.get(name) ?? "https";
  if (algorithm === "" || algorithm.toLowerCase() === "https") return algorithm !== "";
  throw properties.invalid(name, "must be https, or empty to disable host name verification");
}
