import {
  booleanConfig,
  doubleConfig,
  intConfig,
  keptConfig,
  listConfig,
  longConfig,
  passwordConfig,
  stringConfig,
} from "./config-definition.ts";

const NO_TOKEN_OF_ITS_OWN = "a node fetches no token for itself.";
const keptText = (standard: string | null, doc: string) => keptConfig(stringConfig({ default: standard, doc }));
const keptInt = (standard: number | null, doc: string) => keptConfig(intConfig({ default: standard, min: 0, doc }));
const keptSecret = (doc: string) => keptConfig(passwordConfig({ doc }));

/**
 * Sign-in of clients. Each can stand behind `listener.name.<name>.` for one listener, and those whose value depends on the mechanism behind
 * `listener.name.<name>.<mechanism>.`, in small letters.
 */
export const SASL_CONFIGS = {
  "sasl.enabled.mechanisms": listConfig({
    default: "GSSAPI",
    doc: "How clients can sign in on SASL listeners: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER. Must be set where there are such listeners.",
  }),
  "sasl.jaas.config": passwordConfig({
    doc: "What a mechanism has to know, as in Kafka: for PLAIN the users. Behind listener.name.<name>.<mechanism>.",
  }),
  "sasl.server.max.receive.size": intConfig({
    default: 524_288,
    min: 0,
    doc: "The largest message in bytes that a client may send before it has signed in.",
  }),
  "sasl.server.callback.handler.class": stringConfig({
    default: null,
    doc: "Kafka's own class for OAUTHBEARER, with or without its package. Others cannot be loaded.",
  }),
  "connection.failed.authentication.delay.ms": intConfig({
    default: 100,
    min: 0,
    doc: "After how many milliseconds a client hears that it could not sign in, and is disconnected.",
  }),
  "connections.max.reauth.ms": longConfig({
    default: 0,
    min: 0,
    doc: "After how many milliseconds a client has to sign in again, at the latest; 0 for never.",
  }),
  "sasl.oauthbearer.jwks.endpoint.url": stringConfig({
    default: null,
    doc: "Where the keys are that OAUTHBEARER tokens are signed with (JWKS): an https: or file: URL.",
  }),
  "sasl.oauthbearer.jwks.endpoint.refresh.ms": longConfig({
    default: 3_600_000,
    min: 0,
    doc: "After how many milliseconds these keys are fetched again.",
  }),
  "sasl.oauthbearer.jwks.endpoint.retry.backoff.ms": longConfig({
    default: 100,
    min: 0,
    doc: "How many milliseconds pass before the keys are fetched again where that failed.",
  }),
  "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms": longConfig({
    default: 10_000,
    min: 0,
    doc: "The longest of these pauses, which grow with each failure.",
  }),
  "sasl.oauthbearer.expected.audience": listConfig({
    default: "",
    doc: "The audiences that identify this cluster; the aud claim of a token must contain one of them. Required for OAUTHBEARER.",
  }),
  "sasl.oauthbearer.expected.issuer": stringConfig({
    default: null,
    doc: "The value that the iss claim of a token must have. Required for OAUTHBEARER.",
  }),
  "sasl.oauthbearer.allow.unverified.audience": booleanConfig({
    default: false,
    doc: "Whether OAUTHBEARER may run without sasl.oauthbearer.expected.audience. Insecure: tokens issued for other applications are then accepted.",
  }),
  "sasl.oauthbearer.allow.unverified.issuer": booleanConfig({
    default: false,
    doc: "Whether OAUTHBEARER may run without sasl.oauthbearer.expected.issuer. Insecure: tokens of any issuer that uses the same keys are then accepted.",
  }),
  "sasl.oauthbearer.clock.skew.seconds": intConfig({
    default: 30,
    min: 0,
    doc: "How many seconds the clocks of the issuer and the node may differ.",
  }),
  "sasl.oauthbearer.scope.claim.name": stringConfig({
    default: "scope",
    doc: "The claim of a token that has its scope.",
  }),
  "sasl.oauthbearer.sub.claim.name": stringConfig({
    default: "sub",
    doc: "The claim of a token that has the user's name.",
  }),
  "sasl.mechanism.controller.protocol": keptText("GSSAPI", "nodes do not sign in with each other by SASL."),
  "sasl.mechanism.inter.broker.protocol": keptText("GSSAPI", "nodes do not sign in with each other by SASL."),
  "sasl.login.connect.timeout.ms": keptInt(null, NO_TOKEN_OF_ITS_OWN),
  "sasl.login.read.timeout.ms": keptInt(null, NO_TOKEN_OF_ITS_OWN),
  "sasl.login.refresh.buffer.seconds": keptInt(300, NO_TOKEN_OF_ITS_OWN),
  "sasl.login.refresh.min.period.seconds": keptInt(60, NO_TOKEN_OF_ITS_OWN),
  "sasl.login.refresh.window.factor": keptConfig(
    doubleConfig({ default: 0.8, min: 0.5, max: 1, doc: NO_TOKEN_OF_ITS_OWN }),
  ),
  "sasl.login.refresh.window.jitter": keptConfig(
    doubleConfig({ default: 0.05, min: 0, max: 0.25, doc: NO_TOKEN_OF_ITS_OWN }),
  ),
  "sasl.login.retry.backoff.max.ms": keptInt(10_000, NO_TOKEN_OF_ITS_OWN),
  "sasl.login.retry.backoff.ms": keptInt(100, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.algorithm": keptText("RS256", NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.claim.aud": keptText(null, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.claim.exp.seconds": keptInt(300, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.claim.iss": keptText(null, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.claim.jti.include": keptText("false", NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.claim.nbf.seconds": keptInt(60, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.claim.sub": keptText(null, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.file": keptText(null, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.private.key.file": keptText(null, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.private.key.passphrase": keptSecret(NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.assertion.template.file": keptText(null, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.client.credentials.client.id": keptText(null, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.client.credentials.client.secret": keptSecret(NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.scope": keptText(null, NO_TOKEN_OF_ITS_OWN),
  "sasl.oauthbearer.token.endpoint.url": keptText(null, NO_TOKEN_OF_ITS_OWN),
} as const;
