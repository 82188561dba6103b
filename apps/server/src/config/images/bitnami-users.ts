/** Bitnami's image creates PLAIN and SCRAM users from variables. Its default passwords are deliberately left out. */
import { formatJaas, isScram } from "@chronik/credentials";
import type { DeclaredListener } from "../declared-listeners.ts";
import { type ImageContext, prefixed } from "./image-context.ts";
import { LOGIN_MODULES } from "./jaas-file.ts";

const USERS = "KAFKA_CLIENT_USERS";
const PASSWORDS = "KAFKA_CLIENT_PASSWORDS";
const ACCOUNT_PASSWORD = "KAFKA_INTER_BROKER_PASSWORD";
const MECHANISMS = "KAFKA_CFG_SASL_ENABLED_MECHANISMS";
const ENABLED = "sasl.enabled.mechanisms";

type User = readonly [name: string, password: string];

/**
 * Returns how the SCRAM users of `chronik.bootstrap.users` follow later changes, given the setting's origin. Those of
 * the variables do, as their PLAIN counterparts do. A node without the clients' passwords knows only some of them.
 */
export function userManagement(origin: string | undefined): { readonly isComplete: boolean } | null {
  return origin === PASSWORDS || origin === ACCOUNT_PASSWORD ? { isComplete: origin === PASSWORDS } : null;
}

export function addBitnamiMechanisms(context: ImageContext): void {
  if (context.find(ENABLED) === undefined) context.set(ENABLED, context.take(MECHANISMS), `${MECHANISMS}_FILE`);
  const isUnset = context.saslListeners.some((listener) => !context.findFor(listener, ENABLED));
  if (isUnset && context.has(PASSWORDS)) context.set(ENABLED, "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512", PASSWORDS);
}

export function addBitnamiUsers(context: ImageContext): void {
  const listeners = context.saslListeners.filter((listener) => listener !== context.controller);
  const interBrokerName = context.find("inter.broker.listener.name")?.value.trim().toUpperCase() ?? "INTERNAL";
  const interBroker = listeners.find(({ name }) => name.toUpperCase() === interBrokerName);
  // Nodes do not use the inter-broker account, but it is commonly the administrator's.
  const account = interBroker && accountOf(context, "KAFKA_INTER_BROKER", "user");
  for (const listener of listeners) addPlainUsers(context, listener, listener === interBroker ? account : undefined);
  addScramUsers(context, listeners, account);
  addControllerAccount(context);
}

function addPlainUsers(context: ImageContext, listener: DeclaredListener, account: User | undefined): void {
  const name = "plain.sasl.jaas.config";
  if (!context.mechanismsOf(listener).includes("PLAIN")) return;
  const other = context.findFor(listener, name);
  if (other !== undefined) {
    if (context.has(PASSWORDS)) context.overridden(PASSWORDS, other);
    return;
  }
  const users = [...clientUsers(context), ...(account ? [account] : [])];
  if (users.length === 0) return;
  const options = new Map(users.map(([user, password]) => [`user_${user}`, password]));
  context.set(prefixed(listener, name), formatJaas({ className: LOGIN_MODULES.PLAIN, options }), PASSWORDS);
}

function addScramUsers(context: ImageContext, listeners: readonly DeclaredListener[], account: User | undefined): void {
  const mechanisms = new Set(listeners.flatMap((listener) => context.mechanismsOf(listener)).filter(isScram));
  const other = context.find("chronik.bootstrap.users") ?? context.find("chronik.bootstrap.users.file");
  if (other !== undefined && mechanisms.size > 0 && context.has(PASSWORDS)) context.overridden(PASSWORDS, other);
  if (other !== undefined || mechanisms.size === 0) return;
  const clients = clientUsers(context);
  const ownMechanism = context.find("sasl.mechanism.inter.broker.protocol")?.value.trim();
  const items = [...mechanisms].flatMap((mechanism) => {
    const users = new Map([...clients, ...(account && mechanism === ownMechanism ? [account] : [])]);
    return [...users].map(([name, password]) => `${mechanism}=[name="${name}",password="${password}"]`);
  });
  const origin = context.has(PASSWORDS) ? PASSWORDS : ACCOUNT_PASSWORD;
  if (items.length > 0) context.set("chronik.bootstrap.users", items.join(","), origin);
}

function addControllerAccount(context: ImageContext): void {
  const { controller } = context;
  const mechanism = context.find("sasl.mechanism.controller.protocol")?.value.trim() ?? "";
  if (!context.saslListeners.includes(controller) || (mechanism !== "PLAIN" && !isScram(mechanism))) return;
  const account = accountOf(context, "KAFKA_CONTROLLER", "controller_user");
  if (account === undefined) return;
  const [name, password] = account;
  const options = new Map([
    ["username", name],
    ["password", password],
  ]);
  if (mechanism === "PLAIN") options.set(`user_${name}`, password);
  const origin = "KAFKA_CONTROLLER_PASSWORD";
  const jaas = formatJaas({ className: LOGIN_MODULES[mechanism], options });
  context.set(prefixed(controller, ENABLED), mechanism, origin);
  context.set(prefixed(controller, `${mechanism.toLowerCase()}.sasl.jaas.config`), jaas, origin);
}

function clientUsers(context: ImageContext): readonly User[] {
  // Without passwords, the variable belongs to a client or relies on the default password of old images.
  if (!context.has(PASSWORDS)) {
    if (context.has(USERS)) context.warnings.push(`${USERS} has no effect without ${PASSWORDS}`);
    context.used.add(USERS);
    return [];
  }
  const itemsOf = (text: string) => text.match(/[^\s,;]+/g) ?? [];
  const names = itemsOf(context.take(USERS) ?? "user");
  const passwords = itemsOf(context.take(PASSWORDS) ?? "");
  if (names.length === passwords.length) return names.map((name, index) => [name, passwords[index]!]);
  context.problems.push(
    `${USERS} and ${PASSWORDS} must have the same number of items, but have ${names.length} and ` +
      `${passwords.length}; commas, semicolons and spaces separate items`,
  );
  return [];
}

function accountOf(context: ImageContext, prefix: string, defaultName: string): User | undefined {
  const password = context.take(`${prefix}_PASSWORD`);
  return password === undefined ? undefined : [context.take(`${prefix}_USER`) ?? defaultName, password];
}
