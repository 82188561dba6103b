/** The reader for every text file that a user supplies. `docs/reference/cli-behavior.md` has the rules. */

export {
  decodeText,
  endsInAppendedLine,
  latin1Problem,
  markedEncoding,
  misreadSecretWarning,
  withLineFeeds,
} from "./decode-text.ts";
export { readTextFile, textOfFile } from "./text-file.ts";
