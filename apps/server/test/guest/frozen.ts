// Freezes the clock, like `vi.useFakeTimers()`, while Kafka is embedded. Sends its parent the records of a topic before
// and after advancing the time by a week.
import process from "node:process";
import { importBuild } from "./build.ts";

const { startNode } = await importBuild();
const kafka = await startNode({ memory: true });
const nowMs = Date.now();
Date.now = () => nowMs;
const never = () => ({ unref() {} });
Object.assign(globalThis, { setTimeout: never, setInterval: never, setImmediate: never });
await kafka.createTopic("orders");
await kafka.produce("orders", ["tea"]);
const values = (await kafka.records("orders")).map(({ value }) => value);
await kafka.advanceTime(8 * 24 * 60 * 60 * 1000);
const kept = await kafka.records("orders");
await (await kafka.fork()).close();
await kafka.close();
process.send!({ values, kept }, () => process.disconnect!());
