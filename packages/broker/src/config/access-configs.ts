import { principalListConfig } from "./acl-configs.ts";
import { booleanConfig, choiceConfig, passwordConfig, stringConfig } from "./config-definition.ts";

export const ALLOW_ANONYMOUS = "chronik.allow.anonymous";

/** Authentication between nodes, and access to the listeners. */
export const ACCESS_CONFIGS = {
  [ALLOW_ANONYMOUS]: booleanConfig({
    default: false,
    doc:
      "Whether the node may start with a client listener that needs no credentials, although all of its listeners " +
      "required them at its last start or, for a new node, those of all other nodes do. It is needed for one start.",
  }),
  "chronik.cluster.secret": passwordConfig({
    doc:
      "Shared secret that authenticates nodes and encrypts the traffic between them. Must have at least 16 " +
      "characters and be the same on all nodes. During a rotation, set it to the new secret and the old secret, " +
      "separated by a space. If the clients are secured, a single node generates one, and several nodes need this " +
      "setting, certificates or SASL on the controller listener.",
  }),
  "chronik.cluster.secret.file": stringConfig({
    default: null,
    doc: "File that contains chronik.cluster.secret, as an alternative to setting it directly.",
  }),
  "chronik.cluster.node.principals": principalListConfig(
    "The certificate principals that the controller listener accepts as nodes, separated by semicolons, as in " +
      "User:CN=host1;User:CN=host2. Required if the CA of the nodes also signs client certificates. User:* accepts " +
      "every certificate that the controller listener trusts.",
  ),
  "chronik.cluster.plaintext": booleanConfig({
    default: false,
    doc:
      "Whether nodes may also connect to each other without encryption. Enable it temporarily while adding a secret " +
      "or certificates to a running cluster.",
  }),
  "chronik.admin.token": passwordConfig({
    doc:
      "Bearer token required by all admin HTTP endpoints except the readiness and health checks. Must have at least " +
      "16 characters. If not set, a node whose clients are secured generates one in its data directory, and any " +
      "other node serves those endpoints only to the local machine.",
  }),
  "chronik.admin.token.file": stringConfig({
    default: null,
    doc: "File that contains chronik.admin.token, as an alternative to setting it directly.",
  }),
  "chronik.console.token": passwordConfig({
    doc:
      "Token that opens the console but not /metrics, /status or the test controls: at least 16 characters. Give it " +
      "to console users instead of chronik.admin.token, which must also be set.",
  }),
  "chronik.console.token.file": stringConfig({
    default: null,
    doc: "File that contains chronik.console.token, as an alternative to setting it directly.",
  }),
  "chronik.console.mode": choiceConfig({
    choices: ["auto", "read-only", "read-write"],
    default: "auto",
    doc:
      "What viewers can change through the console, within their ACLs. read-only rejects every change, including " +
      "producing. read-write allows all actions. auto allows producing, and allows administrative actions if the " +
      "console is local to the node's machine, or if viewers sign in and their ACLs name no hosts.",
  }),
  "chronik.admin.ssl": booleanConfig({
    default: false,
    doc:
      "Whether the admin listener uses HTTPS, with the certificate from ssl.keystore.* or " +
      "listener.name.admin.ssl.keystore.*.",
  }),
} as const;
