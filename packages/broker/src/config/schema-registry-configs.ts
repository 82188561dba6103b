import { booleanConfig, stringConfig } from "./config-definition.ts";

/** The HTTP listener of the built-in schema registry. */
export const SCHEMA_REGISTRY_CONFIGS = {
  "chronik.schema.registry.listener": stringConfig({
    default: null,
    doc:
      "The address of the built-in schema registry: host:port, a port on 127.0.0.1, or auto, which is port 8081 on " +
      "127.0.0.1 if it is free and otherwise any free port. If not set, the registry is off.",
  }),
  "chronik.schema.registry.ssl": {
    ...booleanConfig({
      default: false,
      doc:
        "Whether the schema registry uses HTTPS, with the certificate from ssl.keystore.* or " +
        "listener.name.registry.ssl.keystore.*. If not set, the registry has the TLS settings of a client listener " +
        "that uses TLS.",
    }),
    default: null,
  },
  "chronik.schema.registry.sasl.listener.name": stringConfig({
    default: null,
    doc: "The SASL listener whose users and tokens the schema registry accepts. Required if there is more than one.",
  }),
  "chronik.schema.registry.allow.anonymous": booleanConfig({
    default: false,
    doc:
      "Whether the schema registry serves clients without credentials, as User:ANONYMOUS, although a listener of " +
      "the node authenticates its clients.",
  }),
  "chronik.schema.registry.ignore.contexts": booleanConfig({
    default: false,
    doc:
      "Whether the schema registry serves the default context although the topic _schemas has schemas of other " +
      "contexts. Their ids then mean other schemas, so their clients must not use this registry.",
  }),
} as const;
