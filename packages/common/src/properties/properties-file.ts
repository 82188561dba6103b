import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { systemErrorCode } from "../server-error.ts";
import { decodeText } from "./decode-text.ts";
import { parseProperties } from "./properties.ts";
import type { Settings } from "./setting.ts";

/** Reads a properties file. An unreadable file is reported as a single problem. */
export function readPropertiesFile(file: string, workingDir: string): Settings {
  try {
    const decoded = decodeText(readFileSync(resolve(workingDir, file)));
    if ("problem" in decoded) return { settings: [], problems: [`the configuration file ${file} ${decoded.problem}`] };
    return parseProperties(decoded.text, file);
  } catch (error) {
    const why = systemErrorCode(error) === "ENOENT" ? "it does not exist" : (error as Error).message;
    return { settings: [], problems: [`cannot read the configuration file ${file}: ${why}`] };
  }
}
