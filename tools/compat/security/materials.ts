import { generateKeyPairSync, type KeyObject, sign } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CertificateAuthority, type KeyPair } from "../../../packages/chaos-cli/src/security/certificates.ts";

export const HOST = "127.0.0.1";
export const AUDIENCE = "kafka";
export const ISSUER = "https://issuer.example";
export const USER = { name: "alice", password: "alice-secret" } as const;
const HOUR_S = 3600;

/** Paths of PEM files. */
export interface KeyFiles {
  readonly certificate: string;
  readonly key: string;
  /** Both in one file, which is what Kafka calls a keystore. */
  readonly keyStore: string;
}

/** Valid and invalid certificates and tokens for servers and clients. */
export interface Materials {
  /** The CA that servers and clients trust. */
  readonly trusted: string;
  readonly otherCa: string;
  readonly server: KeyFiles;
  /** A certificate for a different host name. */
  readonly otherHost: KeyFiles;
  readonly client: KeyFiles;
  readonly expiredClient: KeyFiles;
  /** Signed by the other CA. */
  readonly untrustedClient: KeyFiles;
  /** The token issuer's public key, as a JSON Web Key Set. */
  readonly jwks: string;
  readonly tokens: Readonly<Record<"good" | "expired" | "forged" | "unsigned" | "forOthers", string>>;
}

export async function makeMaterials(directory: string): Promise<Materials> {
  mkdirSync(directory, { recursive: true });
  const [ca, other] = await Promise.all([
    CertificateAuthority.create("Authority"),
    CertificateAuthority.create("Another authority"),
  ]);
  const write = (name: string, text: string) => {
    const path = join(directory, name);
    writeFileSync(path, text, { mode: 0o600 });
    return path;
  };
  const keep = (name: string, { certificate, key }: KeyPair): KeyFiles => ({
    certificate: write(`${name}.pem`, certificate),
    key: write(`${name}.key`, key),
    keyStore: write(`${name}-keystore.pem`, `${key}${certificate}\n`),
  });
  return {
    trusted: write("authority.pem", ca.certificate),
    otherCa: write("other-authority.pem", other.certificate),
    server: keep("server", await ca.issue({ name: "server", hosts: [HOST, "localhost"] })),
    otherHost: keep("other-host", await ca.issue({ name: "other-host", hosts: ["kafka.example"] })),
    client: keep("client", await ca.issue({ name: "client" })),
    expiredClient: keep("expired-client", await ca.issue({ name: "client", days: -1 })),
    untrustedClient: keep("strange-client", await other.issue({ name: "client" })),
    ...makeTokens(write),
  };
}

function makeTokens(write: (name: string, text: string) => string): Pick<Materials, "jwks" | "tokens"> {
  const [known, unknown] = [1, 2].map(() => generateKeyPairSync("rsa", { modulusLength: 2048 }));
  const jwk = { ...known!.publicKey.export({ format: "jwk" }), kid: "key-1", alg: "RS256", use: "sig" };
  const nowS = Math.floor(Date.now() / 1000);
  const claims = { sub: USER.name, iss: ISSUER, aud: AUDIENCE, scope: "kafka", iat: nowS, exp: nowS + HOUR_S };
  const expired = { ...claims, iat: nowS - 2 * HOUR_S, exp: nowS - HOUR_S };
  return {
    jwks: write("jwks.json", JSON.stringify({ keys: [jwk] })),
    tokens: {
      good: makeToken(claims, known!.privateKey),
      expired: makeToken(expired, known!.privateKey),
      forged: makeToken(claims, unknown!.privateKey),
      unsigned: makeToken(claims, undefined),
      forOthers: makeToken({ ...claims, aud: "other-audience" }, known!.privateKey),
    },
  };
}

/** Creates a JSON Web Token. Without a key, it uses `alg: none`. */
function makeToken(claims: object, key: KeyObject | undefined): string {
  const header = key === undefined ? { alg: "none" } : { alg: "RS256", kid: "key-1" };
  const signed = [header, claims].map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  const signature = key === undefined ? "" : sign("sha256", Buffer.from(signed), key).toString("base64url");
  return `${signed}.${signature}`;
}
