import { openLog } from "@chronik/wal/node";

const log = await openLog("greetings"); // Creates the directory if it does not exist.
const offset = await log.append("hello"); // The entry is now on disk and survives a power failure.
await log.close();
console.log(`written at offset ${offset}`);

const again = await openLog("greetings"); // For example, after a restart or a crash.
for await (const entry of again.read()) {
  console.log(`${entry.offset}: ${new TextDecoder().decode(entry.bytes)}`);
}
await again.close();
