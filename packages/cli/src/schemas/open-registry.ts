import { ClientError, registrySettings, registryTlsOptions } from "@chronik/client";
import { UsageError } from "@chronik/common";
import type { RecordCodec, RegistryClient, RegistryError, Transport } from "@chronik/schema-registry/serde";
import { type RegistryFlags, registryUrlOf } from "../connection-options.ts";
import { deadlineMsOf, underDeadline } from "../deadline.ts";
import { note } from "../note.ts";
import { type Connection, readConnection } from "../with-cluster.ts";
import { findBuiltInRegistry } from "./built-in-registry.ts";
import { registryAccess } from "./registry-access.ts";

export interface Registry {
  /** The URL without credentials. */
  readonly location: string;
  readonly client: RegistryClient;
  readonly codec: RecordCodec;
  /** The module, which is loaded on first use because it includes the schema formats. */
  readonly serde: typeof import("@chronik/schema-registry/serde");
}

/** Runs `work` against the registry, under one deadline. Connects to the cluster only if no URL is given. */
export async function withRegistry<Result>(
  flags: RegistryFlags,
  work: (registry: Registry) => Promise<Result>,
): Promise<Result> {
  const connection = await readConnection(flags);
  return underDeadline(deadlineMsOf(connection), async () => {
    const registry = await openRegistry(flags, connection).finally(() => connection.cluster.close());
    return work(registry).catch(throwAsFailure);
  });
}

/** @throws ClientError if there is no registry. */
export async function openRegistry(flags: RegistryFlags, connection: Connection): Promise<Registry> {
  const registry = await findRegistry(flags, connection);
  if (registry !== null) return registry;
  const advice = "pass --schema-registry <url>, or run one with chronik start --schema-registry";
  throw new ClientError("REFUSED", `found no schema registry in the cluster; ${advice}`);
}

/** Returns the registry that the flag, the environment or the properties file names, or else the cluster's own. */
export function findRegistry(flags: RegistryFlags, connection: Connection): Promise<Registry | null> {
  return findRegistryAt(registryUrlOf(flags, process.env), connection);
}

/** Like {@link findRegistry}, with a URL in place of the flag and the environment. */
export async function findRegistryAt(named: string | undefined, connection: Connection): Promise<Registry | null> {
  const { cluster, servers, settings, properties } = connection;
  const own = await registrySettings(properties);
  const given = named ?? own.urls[0];
  const builtIn = given === undefined ? await findBuiltInRegistry(cluster) : null;
  const url = given === undefined ? builtIn?.url : parseUrl(given);
  if (url === undefined) return null;
  const hosts = [...servers.map(({ host }) => host), ...(builtIn ? [builtIn.brokerHost] : [])];
  const { credentials, tls, advice } = registryAccess(url, own, { ...settings, hosts });
  const serde = await import("@chronik/schema-registry/serde");
  const send = serde.httpTransport({
    url: url.href,
    credentials,
    ...registryTlsOptions(tls),
    timeoutMs: settings.requestTimeoutMs,
  });
  const transport: Transport = async (request) => {
    const response = await send(request);
    if (response.status !== 401) return response;
    const message = `authentication failed at the schema registry ${url.origin}: ${advice}`;
    throw new serde.RegistryError(message, { status: response.status });
  };
  const client = new serde.RegistryClient(transport);
  const location = url.origin + url.pathname.replace(/\/+$/, "");
  return { location, client, codec: new serde.RecordCodec(client, { onAmbiguity: note }), serde };
}

/** Whether an error concerns the registry, a schema or data. Compares by name, because the classes load lazily. */
export function isSerdeError(error: unknown): error is Error {
  return error instanceof Error && ["RegistryError", "InvalidSchemaError", "InvalidDataError"].includes(error.name);
}

/** Rethrows an error, with the code of an expected failure if it is one. */
export function throwAsFailure(error: unknown): never {
  if (!isSerdeError(error)) throw error;
  const code = (error as RegistryError).status === null ? "UNREACHABLE" : "REFUSED";
  throw new ClientError(code, error.message, { cause: error });
}

/** The error omits the text, which may contain a password. */
function parseUrl(text: string): URL {
  if (/^https?:\/\//i.test(text) && URL.canParse(text)) return new URL(text);
  throw new UsageError("the schema registry URL is invalid; expected a URL such as http://localhost:8081");
}
