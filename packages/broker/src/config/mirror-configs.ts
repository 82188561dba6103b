import { stringConfig } from "./config-definition.ts";

/** The source of a mirror. It is not dynamic, so no request can choose an address, and no backup has its password. */
export const MIRROR_CONFIGS = {
  "chronik.mirror.bootstrap.servers": stringConfig({
    default: null,
    doc: "The Kafka or Chronik cluster that chronik mirror start copies, as a list of host:port. Set it on every node.",
  }),
  "chronik.mirror.command.config": stringConfig({
    default: null,
    doc:
      "A Kafka client properties file with the TLS and SASL settings for that cluster. It is read again for each " +
      "connection.",
  }),
} as const;
