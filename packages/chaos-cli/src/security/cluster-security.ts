import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CertificateAuthority } from "./certificates.ts";
import type { ClientSecurity } from "./client-security.ts";

const USER = "chaos";
/** Clients authenticate with SCRAM, and the single requests of `sendRequest` with PLAIN. */
const SCRAM = "SCRAM-SHA-512";
const PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";

/** Settings for mutual TLS between nodes, and for TLS with SASL for clients. */
export interface ClusterSecurity {
  readonly client: ClientSecurity;
  readonly adminToken: string;
  /** Returns a node's security settings, each as name=value. */
  readonly settings: (nodeId: number) => readonly string[];
}

/** @param directory Receives the nodes' certificates. */
export async function secure(directory: string, nodeIds: readonly number[], host: string): Promise<ClusterSecurity> {
  mkdirSync(directory, { recursive: true });
  const ca = await CertificateAuthority.create("Chaos authority");
  const trustStore = join(directory, "authority.pem");
  writeFileSync(trustStore, ca.certificate);
  for (const nodeId of nodeIds) {
    const { certificate, key } = await ca.issue({ name: `node-${nodeId}`, hosts: [host] });
    writeFileSync(keyStoreOf(directory, nodeId), `${key}${certificate}\n`, { mode: 0o600 });
  }
  const password = randomBytes(16).toString("hex");
  const adminToken = randomBytes(16).toString("hex");
  return {
    client: { ca: ca.certificate, user: USER, password },
    adminToken,
    settings: (nodeId) => [
      "listener.security.protocol.map=CLIENTS:SASL_SSL,CONTROLLER:SSL",
      "ssl.keystore.type=PEM",
      `ssl.keystore.location=${keyStoreOf(directory, nodeId)}`,
      // Only nodes need certificates.
      "listener.name.controller.ssl.client.auth=required",
      "listener.name.controller.ssl.truststore.type=PEM",
      `listener.name.controller.ssl.truststore.location=${trustStore}`,
      `listener.name.clients.sasl.enabled.mechanisms=${SCRAM},PLAIN`,
      `listener.name.clients.plain.sasl.jaas.config=${PLAIN_MODULE} required user_${USER}="${password}";`,
      `chronik.bootstrap.users=${SCRAM}=[name=${USER},password=${password}]`,
      `chronik.admin.token=${adminToken}`,
    ],
  };
}

function keyStoreOf(directory: string, nodeId: number): string {
  return join(directory, `node-${nodeId}.pem`);
}
