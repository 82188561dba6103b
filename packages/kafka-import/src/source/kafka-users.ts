import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { existingDirectory, UsageError } from "@chronik/common";
import type { RequestOf } from "@chronik/kafka-protocol";
import type { importUsers } from "@chronik/kafka-protocol/internal";
import { ImportRejectedError } from "../import-rejected-error.ts";
import { METADATA_TOPIC, readMeta } from "./kafka-log-dir.ts";
import { readKafkaMetadata } from "./kafka-metadata.ts";

const METADATA_LOG = `${METADATA_TOPIC}-0`;

/**
 * Reads the SCRAM users of a KRaft cluster, sorted by name. Kafka may be running.
 *
 * @param argument A metadata log, or the directory that holds it.
 * @throws UsageError or ImportRejectedError.
 */
export function readKafkaUsers(argument: string): Omit<RequestOf<typeof importUsers>, "dryRun"> {
  const given = existingDirectory(argument);
  const path = basename(given) === METADATA_LOG ? dirname(given) : given;
  const { clusterId } = readMeta(path);
  if (clusterId === null || !existsSync(join(path, METADATA_LOG))) {
    throw new UsageError(
      `${path} has no ${METADATA_LOG}; specify the metadata.log.dir of a KRaft broker or controller`,
    );
  }
  const { scramCredentials, badFile } = readKafkaMetadata(join(path, METADATA_LOG));
  // The unread records may have deleted a user, or replaced a password that has leaked.
  if (badFile !== null) {
    const remedy = "if Kafka was writing to it, try again, and otherwise use the directory of another node";
    throw new ImportRejectedError(`${badFile} has an incomplete or corrupt batch; ${remedy}`);
  }
  const byName = Map.groupBy(scramCredentials.values(), ({ name }) => name);
  const users = [...byName.keys()].sort().map((name) => ({ name, credentials: byName.get(name)! }));
  return { sourceClusterId: clusterId, users };
}
