import { addressOf, type ListenerName, MECHANISMS, type Mechanism, type ServerPlan } from "./listeners.ts";
import { type Materials, USER } from "./materials.ts";

/** Client settings other than the server address. */
interface Settings {
  readonly protocol: "PLAINTEXT" | "SSL" | "SASL_PLAINTEXT" | "SASL_SSL";
  readonly ca?: string;
  readonly certificate?: string;
  readonly key?: string;
  readonly mechanism?: Mechanism;
  readonly user?: string;
  readonly password?: string;
  readonly token?: string;
}

/** One way to connect. */
export interface Case {
  readonly name: string;
  readonly listener: ListenerName;
  readonly settings: Settings;
}

export const TOPIC = "matrix";

export function makeCases(materials: Materials): Case[] {
  return [...casesOfTls(materials), ...casesOfSasl(materials)];
}

/** Encodes a case as an input line for the client programs. */
export function toLine({ listener, settings }: Case, plan: ServerPlan): string {
  const fields = Object.entries({ bootstrap: addressOf(plan, listener), topic: TOPIC, ...settings });
  return fields.map(([name, value]) => `${name}=${value}`).join("\t");
}

function casesOfTls({ trusted, otherCa, client, expiredClient, untrustedClient }: Materials): Case[] {
  const tls = { protocol: "SSL", ca: trusted } as const;
  const withCertificate = ({ certificate, key }: Materials["client"]) => ({ ...tls, certificate, key });
  const versions = [
    { by: "", listener: "CERTIFICATES" },
    { by: " with TLS 1.2", listener: "CERTIFICATES_TLS12" },
  ] as const;
  return [
    { name: "no TLS", listener: "OPEN", settings: { protocol: "PLAINTEXT" } },
    { name: "plaintext client, TLS listener", listener: "TLS", settings: { protocol: "PLAINTEXT" } },
    { name: "TLS", listener: "TLS", settings: tls },
    { name: "TLS client, plaintext listener", listener: "OPEN", settings: tls },
    { name: "TLS, untrusted server CA", listener: "TLS", settings: { ...tls, ca: otherCa } },
    { name: "TLS, host name mismatch", listener: "OTHER_HOST", settings: tls },
    ...versions.flatMap(({ by, listener }) => [
      { name: `client certificate${by}`, listener, settings: withCertificate(client) },
      { name: `client certificate${by}: none`, listener, settings: tls },
      {
        name: `client certificate${by}: untrusted CA`,
        listener,
        settings: withCertificate(untrustedClient),
      },
      { name: `client certificate${by}: expired`, listener, settings: withCertificate(expiredClient) },
    ]),
  ];
}

function casesOfSasl(materials: Materials): Case[] {
  const ways = [
    { with: "", listener: "SASL", settings: { protocol: "SASL_PLAINTEXT" } },
    { with: " with TLS", listener: "SASL_TLS", settings: { protocol: "SASL_SSL", ca: materials.trusted } },
  ] as const;
  const cases = MECHANISMS.flatMap((mechanism) =>
    ways.flatMap((way) =>
      Object.entries(credentialsFor(mechanism, materials)).map(([which, credentials]) => ({
        name: `${mechanism}${way.with}: ${which}`,
        listener: way.listener,
        settings: { ...way.settings, mechanism, ...credentials },
      })),
    ),
  );
  const alice = { protocol: "SASL_PLAINTEXT", user: USER.name, password: USER.password } as const;
  return [
    ...cases,
    { name: "disabled mechanism", listener: "ONLY_PLAIN", settings: { ...alice, mechanism: "SCRAM-SHA-512" } },
    { name: "no SASL, SASL listener", listener: "SASL", settings: { protocol: "PLAINTEXT" } },
    { name: "PLAIN, listener without SASL", listener: "OPEN", settings: { ...alice, mechanism: "PLAIN" } },
  ];
}

function credentialsFor(mechanism: Mechanism, { tokens }: Materials): Record<string, Partial<Settings>> {
  if (mechanism === "OAUTHBEARER") {
    return {
      right: { token: tokens.good },
      expired: { token: tokens.expired },
      "signed with an unknown key": { token: tokens.forged },
      unsigned: { token: tokens.unsigned },
      "for another audience": { token: tokens.forOthers },
    };
  }
  return {
    right: { user: USER.name, password: USER.password },
    "wrong password": { user: USER.name, password: "wrong" },
    "unknown user": { user: "nobody", password: USER.password },
  };
}
