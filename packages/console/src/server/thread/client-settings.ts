import { X509Certificate } from "node:crypto";
import { checkServerIdentity, createSecureContext, rootCertificates } from "node:tls";
import { type ClientSettings, plain, type SaslClient, scram, type TlsSettings } from "@chronik/client";
import type { Credentials } from "../../api.ts";
import type { ConsoleEndpoint, Viewer } from "./messages.ts";

/** The client id under which the console appears in quotas and logs. */
const CLIENT_ID = "chronik-console";
/** A person viewing a page does not wait longer than this. */
const RESPONSE_MS_MAX = 15_000;

export function clientSettings({ tls }: ConsoleEndpoint, { credentials }: Viewer): ClientSettings {
  return {
    clientId: CLIENT_ID,
    requestTimeoutMs: RESPONSE_MS_MAX,
    // Requests for this node are sent as requests for any node.
    staysOnBootstrap: true,
    tls: tls && tlsSettings(tls),
    sasl: credentials && saslClientOf(credentials),
  };
}

function saslClientOf({ mechanism, ...password }: Credentials): SaslClient {
  return mechanism === "PLAIN" ? plain(password) : scram({ mechanism, ...password });
}

/** The node's own certificate is trusted under any host name. Other nodes must pass host name verification. */
function tlsSettings({ certificate, caCertificates }: NonNullable<ConsoleEndpoint["tls"]>): TlsSettings {
  const own = new X509Certificate(certificate).fingerprint256;
  const others = caCertificates.length > 0 ? caCertificates : rootCertificates;
  const trust = { ca: [certificate, ...others], allowPartialTrustChain: true };
  return {
    context: createSecureContext(trust),
    trust,
    verifiesHost: true,
    checkIdentity: (host, shown) => (shown.fingerprint256 === own ? undefined : checkServerIdentity(host, shown)),
    presentsCertificate: false,
  };
}
