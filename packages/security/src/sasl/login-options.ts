import type { StoreSettings } from "@chronik/credentials";
import { invalidSetting, parseJaas, readTlsOptions } from "@chronik/credentials";
import { SaslSettings } from "./sasl-settings.ts";

const SETTING = "sasl.jaas.config";

/**
 * Returns the options of a mechanism's login module, or none if it has no `sasl.jaas.config`.
 *
 * @throws ServerError if the setting is malformed.
 */
export function loginOptions(settings: SaslSettings): ReadonlyMap<string, string> {
  const line = settings.own(SETTING);
  if (line === null) return new Map();
  const parsed = parseJaas(line);
  if (!parsed.ok) throw settings.problem(SETTING, parsed.problem);
  return parsed.value.options;
}

/** Returns the TLS settings for the JWKS endpoint. As in Kafka, they are options of the login module. */
export function jwksTlsSettings(settings: SaslSettings): StoreSettings {
  return new Map([...loginOptions(settings)].filter(([name]) => name.startsWith("ssl.")));
}

/**
 * Reads the stores for the JWKS endpoint, so that a mistake stops the start instead of failing every fetch.
 *
 * @throws ServerError if one is invalid.
 */
export async function checkJwksStores(listenerSettings: ReadonlyMap<string, string>): Promise<void> {
  const settings = new SaslSettings(listenerSettings, "OAUTHBEARER");
  if (!/^https:/i.test(settings.text("sasl.oauthbearer.jwks.endpoint.url") ?? "")) return;
  await readTlsOptions(jwksTlsSettings(settings)).catch((error: Error) => {
    throw invalidSetting(`oauthbearer.${SETTING}`, error.message, error);
  });
}
