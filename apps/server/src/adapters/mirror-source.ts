import type { MirrorSource, SourceConnection, SourceRegistry } from "@chronik/broker/internal";
import {
  adviceForFile,
  type ClientSettings,
  Connection,
  readCommandConfig,
  registrySettings,
  registryTlsOptions,
} from "@chronik/client";
import type { RegistryExport } from "@chronik/schema-registry/serde";
import type { MirrorConfig } from "../config/mirror.ts";

const FILE = "the file of chronik.mirror.command.config";
const REGISTRY_TIMEOUT_MS = 15_000;

/** A node has no terminal for the file's warnings, so each error that refers to the file includes them. */
function adviceFor(ignored: readonly string[]): ReturnType<typeof adviceForFile> {
  const file = ignored.length === 0 ? FILE : `${FILE} (${ignored.join("; ")})`;
  return adviceForFile(file, "check chronik.mirror.bootstrap.servers");
}

/** The file is read for each connection, so that a changed password or certificate needs no restart. */
export function mirrorSource({ servers, commandConfig }: MirrorConfig): MirrorSource {
  const readFile = () => readCommandConfig(commandConfig, { bootstrapServer: servers });
  async function readSettings(): Promise<ClientSettings> {
    const { settings, properties } = await readFile();
    return {
      ...settings,
      clientId: properties.get("client.id") ?? "chronik-mirror",
      advice: adviceFor(properties.ignored),
    };
  }
  return {
    listServers: (done) =>
      callBack(
        readSettings().then(() => servers),
        done,
      ),
    connect: (address) => sourceConnection(readSettings().then((settings) => Connection.open(address, settings))),
    findRegistry: (done) =>
      callBack(
        readFile().then(({ properties }) =>
          properties.get("schema.registry.url") ? sourceRegistry(properties) : null,
        ),
        done,
      ),
  };
}

/** Only the registry's own settings apply, so the credentials for the brokers never reach it. */
function sourceRegistry(properties: Parameters<typeof registrySettings>[0]): SourceRegistry {
  async function readFromAnyUrl(signal: AbortSignal): Promise<RegistryExport> {
    const { urls, credentials, tls } = await registrySettings(properties);
    const { exportRegistry, httpTransport, RegistryError } = await import("@chronik/schema-registry/serde");
    const options = {
      credentials: credentials ?? undefined,
      ...registryTlsOptions(tls),
      timeoutMs: REGISTRY_TIMEOUT_MS,
      signal,
    };
    let failure: unknown;
    for (const url of urls) {
      try {
        return await exportRegistry(httpTransport({ ...options, url }));
      } catch (error) {
        const isDenied = error instanceof RegistryError && (error.status === 401 || error.status === 403);
        if (isDenied) throw new Error(`${error.message}; check basic.auth.user.info in ${FILE}, and its permissions`);
        failure ??= error;
      }
    }
    throw failure;
  }
  return {
    read(done) {
      const cancellation = new AbortController();
      callBack(readFromAnyUrl(cancellation.signal), done);
      return () => cancellation.abort();
    },
  };
}

function sourceConnection(opening: Promise<Connection>): SourceConnection {
  let state: Connection | "opening" | "closed" = "opening";
  // The requests that wait for the connection receive its failure.
  opening.then(
    (connection) => {
      if (state === "closed") connection.close();
      else state = connection;
    },
    () => (state = "closed"),
  );
  return {
    get isAuthenticated() {
      return typeof state !== "string" && state.hasCredentials;
    },
    get isOpen() {
      if (typeof state === "string") return state === "opening";
      // Its SASL session may be about to expire.
      if (!state.isOpen) state.retire();
      return state.isOpen;
    },
    request: (api, body, options, done) =>
      callBack(
        opening.then((connection) => connection.request(api, body, options)),
        done,
      ),
    close() {
      if (typeof state !== "string") state.close();
      state = "closed";
    },
  };
}

/** Calls `done` outside the promise, so that an exception in it reaches the event loop like any other of the broker. */
function callBack<Value>(promise: Promise<Value>, done: (result: Value | Error) => void): void {
  const finish = (result: Value | Error) => process.nextTick(done, result);
  promise.then(finish, finish);
}
