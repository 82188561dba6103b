export { nodeClock } from "@chronik/wal/node";
