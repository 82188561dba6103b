export { type AdoptedLog, adoptedLogDirectory, adoptLogs, completeAdoptedLog } from "./adopt-logs.ts";
export { SegmentSurvey } from "./segment-survey.ts";
