export { formatBytes, formatDuration } from "./quantities.ts";
export { editDistance, isSimilar, nearestName } from "./spelling.ts";
