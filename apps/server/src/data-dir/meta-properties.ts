import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { decodeMetaProperties, FORMAT_NAME, META_FILE, type MetaProperties } from "@chronik/broker/internal";
import { parseProperties, ServerError } from "@chronik/common";

/**
 * Returns null if the directory has no `meta.properties`.
 *
 * @throws ServerError (FOLDER_DAMAGED) if the file is invalid.
 */
export function readMetaProperties(directory: string): MetaProperties | null {
  const path = join(directory, META_FILE);
  if (!existsSync(path)) return null;
  const { settings, problems } = parseProperties(readFileSync(path, "utf8"), path);
  const values = new Map(settings.map(({ name, value }) => [name, value]));
  const { meta, wrongNames } = decodeMetaProperties(values);
  if (meta !== null && problems.length === 0) return meta;
  const isFromKafka = wrongNames.length === 1 && !values.has(FORMAT_NAME);
  if (isFromKafka) {
    const message =
      `${directory} is an Apache Kafka data directory; convert it with chronik import, or choose an empty ` +
      "directory with log.dirs (--data)";
    throw new ServerError("FOLDER_DAMAGED", message);
  }
  if (wrongNames.length === 1 && wrongNames[0] === FORMAT_NAME) {
    const message =
      `${directory} needs a newer version of Chronik (${FORMAT_NAME}=${values.get(FORMAT_NAME)}); to use it with ` +
      "this version, start the newer one and shut it down cleanly";
    throw new ServerError("FOLDER_DAMAGED", message);
  }
  const wrong = (wrongNames.length > 0 ? wrongNames : problems).join(", ");
  const message =
    `${path} was not written by this version of Chronik (${wrong}); choose another directory with log.dirs ` +
    "(--data), or restore the file";
  throw new ServerError("FOLDER_DAMAGED", message);
}
