/** Opens a WAL in a process or a thread, reports the outcome, and keeps it open. */
import { entryFraming, Wal, type WalError } from "../src/index.ts";
import { nodePorts } from "../src/nodejs/index.ts";

try {
  Wal.open({ ...nodePorts, directory: process.argv[2]!, framing: entryFraming, onFailure: console.error });
  console.log("open");
} catch (error) {
  console.log((error as WalError).code);
}
