import type { Settings } from "@chronik/common";
import { addBitnamiClientAuth, addBitnamiStores } from "./bitnami-tls.ts";
import { addBitnamiMechanisms, addBitnamiUsers } from "./bitnami-users.ts";
import { ImageContext, type ImageSources } from "./image-context.ts";
import { isImageVariable } from "./image-variables.ts";
import { addJaasFile } from "./jaas-file.ts";
import { checkTlsProperties, javaProperties } from "./java-options.ts";
import { addSecretsDirectory } from "./secrets-directory.ts";

/** These only say where to find other things, or configure the image's own clients. */
const AUXILIARY = /^KAFKA_(OPTS|MOUNTED_CONF_DIR|CLIENT_LISTENER_NAME)/;

/**
 * Derives the TLS and SASL settings that the startup scripts of the Apache Kafka, Confluent and Bitnami images would.
 * A variable is validated only if a listener needs it, because it may be meant for another program.
 */
export function imageSettings(sources: ImageSources): Settings & { readonly warnings: readonly string[] } {
  const context = new ImageContext(sources);
  const { usesTls, usesSasl } = sources.listeners;
  const properties = javaProperties(context);
  addBitnamiClientAuth(context);
  if (usesTls) {
    addSecretsDirectory(context);
    addBitnamiStores(context);
    checkTlsProperties(context, properties);
  }
  if (usesSasl) addBitnamiMechanisms(context);
  addJaasFile(context, properties);
  if (usesSasl) addBitnamiUsers(context);
  const unused = Object.keys(sources.environment).filter((name) => {
    return sources.environment[name] && isImageVariable(name) && !AUXILIARY.test(name) && !context.used.has(name);
  });
  const { settings, problems, warnings } = context;
  if (unused.length > 0) {
    warnings.push(
      `these TLS and SASL variables have no effect, because no listener needs them: ${unused.sort().join(", ")}`,
    );
  }
  return { settings, problems: [...new Set(problems)], warnings: [...new Set(warnings)] };
}
