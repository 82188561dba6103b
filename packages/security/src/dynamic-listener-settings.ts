import type { ListenerSettings, Logger } from "@chronik/broker";
import { prefixedConfig } from "@chronik/broker/internal";
import { placeholderProblem } from "@chronik/credentials";
import type { ListenerGuard } from "./listener-guard.ts";
import { ownPrefix, ownSettings } from "./listener-security.ts";
import { misplacementOf } from "./prefixed-settings.ts";

export interface DynamicListenerSettings extends ListenerSettings {
  /**
   * Resolves once the stored truststores are in effect. Call it before the listeners accept connections.
   *
   * @throws ServerError if a stored truststore is invalid.
   */
  applied(): Promise<void>;
  /** Adds listeners that have no dynamic settings of their own, but follow others. Call it before the first change. */
  addFollowers(followers: readonly ListenerGuard[]): void;
}

/** Applies dynamic changes to the certificates and PLAIN users of client listeners. */
export function dynamicListenerSettings(guards: readonly ListenerGuard[], logger: Logger): DynamicListenerSettings {
  let stored: ReadonlyMap<string, string> = new Map();
  const all = [...guards];
  return {
    addFollowers: (followers) => void all.push(...followers),
    whyIneffective: (name) => whyIneffective(name, guards),
    plainPasswords: (user) => guards.flatMap(({ sasl }) => sasl?.plainPassword(user) ?? []),
    disablePlainPasswords(matches) {
      for (const { sasl } of guards) sasl?.disablePlainPasswords(matches);
    },
    check(settings, done) {
      for (const [name, value] of settings) {
        const problem = prefixedConfig(name)?.type === "password" ? placeholderProblem(name, value) : undefined;
        if (problem !== undefined) return done(`${name}: ${problem}`);
      }
      const problems = all.map(
        (guard) => checkUsers(guard, changed(guard, settings)) ?? guard.tls?.check(changed(guard, settings)) ?? null,
      );
      void Promise.all(problems).then((found) => done(found.find((problem) => problem !== null) ?? null));
    },
    async applied() {
      for (const guard of all) await guard.tls?.requireTruststore(changed(guard, stored));
    },
    use(settings) {
      stored = settings;
      // An earlier version may have stored them, or the listeners may have changed since.
      for (const name of settings.keys()) {
        const reason = whyIneffective(name, guards);
        if (reason !== null) logger.warn("a dynamic configuration has no effect; delete it", { name, reason });
      }
      for (const guard of all) {
        guard.sasl?.change(changed(guard, settings));
        void guard.tls?.reload(changed(guard, settings));
      }
    },
  };
}

/** Returns a listener's settings with the dynamic ones applied. */
function changed({ listener }: ListenerGuard, settings: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const { name, security, follows } = listener;
  if (follows === undefined) return new Map([...security.settings, ...ownSettings(name, settings)]);
  const result = new Map(security.settings);
  for (const [setting, source] of follows) {
    const value = settings.get(ownPrefix(source) + setting);
    if (value !== undefined) result.set(setting, value);
  }
  return result;
}

function whyIneffective(name: string, guards: readonly ListenerGuard[]): string | null {
  const listeners = guards.map(({ listener }) => ({ ...listener, role: "client" }) as const);
  if (!listeners.some((listener) => name.startsWith(ownPrefix(listener.name)))) {
    const prefixes = listeners.map((listener) => `${ownPrefix(listener.name)}*`).join(", ");
    return (
      `only client listeners (${prefixes}) can be changed dynamically; for the controller or admin listener, ` +
      "as for a store of the schema registry alone, replace the certificate file, which the node reloads"
    );
  }
  const misplacement = misplacementOf(name, listeners);
  if (misplacement !== undefined) return misplacement.reason;
  const isOtherMechanism = name.endsWith(".sasl.jaas.config") && !name.endsWith(".plain.sasl.jaas.config");
  return isOtherMechanism ? "only the PLAIN mechanism reads sasl.jaas.config while the node runs" : null;
}

function checkUsers({ listener, sasl }: ListenerGuard, settings: ReadonlyMap<string, string>): string | null {
  try {
    sasl?.check(settings);
    return null;
  } catch (error) {
    return `listener ${listener.name}: ${(error as Error).message}`;
  }
}
