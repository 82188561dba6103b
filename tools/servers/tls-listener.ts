import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "../../packages/chaos-cli/src/free-ports.ts";

const HOST = "127.0.0.1";

/** An additional client listener named SSL, without authentication. */
export interface TlsListener {
  readonly host: string;
  readonly port: number;
  /** The certificate of the CA in PEM format. */
  readonly ca: string;
  /** The entry for `listeners`. */
  readonly url: string;
  /** The other settings, which Chronik and Apache Kafka share. */
  readonly settings: readonly string[];
}

/** Writes a key store into the directory, and picks a free port. */
export async function prepareTlsListener(directory: string): Promise<TlsListener> {
  // The certificate library is slow to load.
  const { CertificateAuthority } = await import("../../packages/chaos-cli/src/security/certificates.ts");
  const authority = await CertificateAuthority.create("Benchmark CA");
  const { certificate, key } = await authority.issue({ name: "node-1", hosts: [HOST] });
  const keyStore = join(directory, "key-store.pem");
  mkdirSync(directory, { recursive: true });
  writeFileSync(keyStore, `${key}${certificate}\n`, { mode: 0o600 });
  const port = await findFreePorts(1);
  const settings = [
    "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL",
    "ssl.keystore.type=PEM",
    `ssl.keystore.location=${keyStore}`,
  ];
  return { host: HOST, port, ca: authority.certificate, url: `SSL://${HOST}:${port}`, settings };
}
