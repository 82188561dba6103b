import type { MirrorSource, SourceConnection } from "@chronik/broker/internal";
import { type Advice, type ClientSettings, Connection, readCommandConfig } from "@chronik/client";
import type { MirrorConfig } from "../config/mirror.ts";

const FILE = "the file of chronik.mirror.command.config";
const ADVICE: Advice = {
  noBroker: "check chronik.mirror.bootstrap.servers",
  enableTls: `set security.protocol to SSL or SASL_SSL in ${FILE}`,
  disableTls: `set security.protocol to PLAINTEXT or SASL_PLAINTEXT in ${FILE}`,
  maybeEnableTls: `is security.protocol in ${FILE} correct?`,
  maybeDisableTls: `is security.protocol in ${FILE} correct?`,
  trustCa: `set ssl.truststore.location in ${FILE}`,
  checkCertificate: `check ssl.keystore.location in ${FILE}`,
  tlsVersions: "ssl.enabled.protocols",
  mechanism: "sasl.mechanism",
  checkPassword: `check sasl.mechanism and sasl.jaas.config in ${FILE}`,
  enableSasl: (isEncrypted) => `set security.protocol to ${isEncrypted ? "SASL_SSL" : "SASL_PLAINTEXT"} in ${FILE}`,
  disableSasl: (isEncrypted) => `set security.protocol to ${isEncrypted ? "SSL" : "PLAINTEXT"} in ${FILE}`,
};

/** The file is read for each connection, so that a changed password or certificate needs no restart. */
export function mirrorSource({ servers, commandConfig }: MirrorConfig): MirrorSource {
  async function readSettings(): Promise<ClientSettings> {
    const { settings, properties } = await readCommandConfig(commandConfig, { bootstrapServer: servers });
    return { ...settings, clientId: properties.get("client.id") ?? "chronik-mirror", advice: ADVICE };
  }
  return {
    listServers: (done) =>
      callBack(
        readSettings().then(() => servers),
        done,
      ),
    connect: (address) => sourceConnection(readSettings().then((settings) => Connection.open(address, settings))),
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
