export { formatBytes, formatDuration, parseByteRate, parseBytes, parseDuration } from "./quantities.ts";
export { requireNode } from "./require-node.ts";
export { editDistance, isSimilar, nearestName } from "./spelling.ts";
