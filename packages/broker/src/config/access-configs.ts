import { principalListConfig } from "./acl-configs.ts";
import { booleanConfig, passwordConfig, stringConfig } from "./config-definition.ts";

/** Who may speak as a node of the cluster, and who may ask the admin port. */
export const ACCESS_CONFIGS = {
  "chronik.cluster.secret": passwordConfig({
    doc: "Encrypts what nodes say to each other, and lets in only nodes that have it: at least 16 characters, the same on all nodes. While a new one takes its place: the new one, a space, the old one.",
  }),
  "chronik.cluster.secret.file": stringConfig({
    default: null,
    doc: "The file with chronik.cluster.secret, in place of it.",
  }),
  "chronik.cluster.node.principals": principalListConfig(
    "The certificate principals that the controller listener accepts as nodes, separated by semicolons, as in User:CN=host1;User:CN=host2. Required if the CA of the nodes also signs client certificates. User:* accepts every certificate that the controller listener trusts.",
  ),
  "chronik.cluster.plaintext": booleanConfig({
    default: false,
    doc: "Whether nodes may also connect without encryption: while a cluster that runs gets its secret or its certificates.",
  }),
  "chronik.admin.token": passwordConfig({
    doc: "What whoever wants more of the admin HTTP listener than readiness and health has to send, as Authorization: Bearer <token>: at least 16 characters. Without one, only this machine gets more.",
  }),
  "chronik.admin.token.file": stringConfig({
    default: null,
    doc: "The file with chronik.admin.token, in place of it.",
  }),
  "chronik.console.token": passwordConfig({
    doc: "Token that opens the console but not /metrics, /status or the test controls: at least 16 characters. Give it to console users instead of chronik.admin.token, which must also be set.",
  }),
  "chronik.console.token.file": stringConfig({
    default: null,
    doc: "File that contains chronik.console.token, as an alternative to setting it directly.",
  }),
  "chronik.admin.ssl": booleanConfig({
    default: false,
    doc: "Whether the admin listener speaks HTTPS, with the certificate of ssl.keystore.* or listener.name.admin.ssl.keystore.*.",
  }),
} as const;
