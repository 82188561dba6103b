import type { Credentials, SaslProvider, SaslStep } from "@chronik/broker";
import { isScram } from "@chronik/credentials";
import { quoted, textOf } from "../sasl/mechanism.ts";
import { ScramKeys } from "../sasl/scram-keys.ts";
import { subjectOf } from "../tls/distinguished-name.ts";
import type { ListenerTls } from "../tls/listener-tls.ts";
import { ScramPasswords } from "./scram-passwords.ts";

export interface HttpAuthenticatorOptions {
  /** The SASL listener whose users and tokens are accepted. Without one, the `Authorization` header is ignored. */
  readonly sasl: SaslProvider | undefined;
  /** Returns the cluster's current credentials. */
  readonly credentials: () => Credentials;
  /** Maps client certificates to principals. */
  readonly tls: Pick<ListenerTls, "rules"> | undefined;
  readonly allowsAnonymous: boolean;
}

/** `failure` is for the log and contains no secret. It is null if the client presented nothing. */
export type HttpAuthentication = { readonly principal: string } | { readonly failure: string | null };

const FAILURE_DELAY_MS = 100;

/** Authenticates HTTP clients as the users of a Kafka listener: by password, bearer token or client certificate. */
export class HttpAuthenticator {
  /** The value of the `WWW-Authenticate` header. */
  readonly challenge: string;
  /** How long the caller must delay the response to wrong credentials. */
  readonly failureDelayMs: number;
  readonly #options: HttpAuthenticatorOptions;
  readonly #mechanisms: readonly string[];
  readonly #passwords = new ScramPasswords();
  readonly #unknownUsers = {
    "SCRAM-SHA-256": new ScramKeys("SCRAM-SHA-256"),
    "SCRAM-SHA-512": new ScramKeys("SCRAM-SHA-512"),
  };

  constructor(options: HttpAuthenticatorOptions) {
    this.#options = options;
    this.#mechanisms = options.sasl?.mechanisms ?? [];
    this.failureDelayMs = options.sasl?.failureDelayMs ?? FAILURE_DELAY_MS;
    const hasOnlyTokens = this.#mechanisms.join() === "OAUTHBEARER";
    this.challenge = hasOnlyTokens ? 'Bearer realm="Chronik"' : 'Basic realm="Chronik", charset="UTF-8"';
  }

  /**
   * @param client `certificate` must have been verified by the TLS handshake.
   * @throws Error if the credentials cannot be checked now.
   */
  async authenticate(client: {
    /** The client's IP address. */
    readonly host: string;
    readonly authorization?: string | undefined;
    readonly certificate?: Uint8Array | undefined;
  }): Promise<HttpAuthentication> {
    const { sasl, allowsAnonymous } = this.#options;
    const { host, authorization, certificate } = client;
    if (authorization && sasl !== undefined) return this.#checkHeader(authorization, host);
    if (certificate !== undefined) return this.#checkCertificate(certificate);
    return allowsAnonymous ? { principal: "User:ANONYMOUS" } : { failure: null };
  }

  #checkCertificate(certificate: Uint8Array): HttpAuthentication {
    const name = subjectOf(Buffer.from(certificate));
    const user = this.#options.tls?.rules.principalRules?.(name);
    if (user !== undefined) return { principal: `User:${user}` };
    return { failure: `no rule of ssl.principal.mapping.rules matches ${quoted(name)}` };
  }

  async #checkHeader(authorization: string, host: string): Promise<HttpAuthentication> {
    const [, scheme = "", value = ""] = /^(basic|bearer) +([\w.~+/-]+=*) *$/i.exec(authorization) ?? [];
    if (scheme.toLowerCase() === "bearer") return this.#exchange("OAUTHBEARER", `n,,\x01auth=Bearer ${value}\x01\x01`);
    const [, user, password] = /^([^:\0]+):([^\0]+)$/.exec(textOf(Buffer.from(value, "base64")) ?? "") ?? [];
    if (user === undefined || password === undefined) return { failure: "malformed Authorization header" };
    const plain = await this.#exchange("PLAIN", `\0${user}\0${password}`);
    if ("principal" in plain) return plain;
    if (await this.#isScramPassword(user, password, host)) return { principal: `User:${user}` };
    return { failure: `unknown user ${quoted(user)}, or wrong password` };
  }

  /** An unknown user costs the same derivation as a wrong password, so that the timing reveals no user names. */
  async #isScramPassword(user: string, password: string, host: string): Promise<boolean> {
    const credentials = this.#options.credentials();
    const checks = this.#mechanisms.filter(isScram).map((mechanism) => {
      const credential = credentials.scram(mechanism, user) ?? this.#unknownUsers[mechanism].ofUnknownUser(user);
      return { mechanism, credential, password };
    });
    if (checks.some((check) => this.#passwords.isVerified(check))) return true;
    for (const check of checks) {
      if (!(await this.#passwords.verify(check, host))) continue;
      // The user may have been deleted or changed while the check waited.
      const current = this.#options.credentials().scram(check.mechanism, user);
      if (current !== undefined && Buffer.compare(current.storedKey, check.credential.storedKey) === 0) return true;
    }
    return false;
  }

  /** Runs a mechanism that decides after the client's first message. */
  async #exchange(mechanism: string, message: string): Promise<HttpAuthentication> {
    const { sasl, credentials } = this.#options;
    if (!this.#mechanisms.includes(mechanism)) return { failure: `${mechanism} is not in sasl.enabled.mechanisms` };
    const step = await new Promise<SaslStep>((done) => {
      sasl!.begin(mechanism, credentials()).next(Buffer.from(message), done);
    });
    if (step.kind === "signedIn") return { principal: step.principal };
    if (step.kind === "goesOn") return { failure: step.failure ?? "the credentials are incomplete" };
    if (step.mayRetry) throw new Error(step.reason);
    return { failure: step.log ?? step.reason };
  }
}
