/** Creates the topics of a queue and configures its share group, on first use or in `setup`. */
export { type Exclusive, exclusiveFor } from "./exclusive.ts";
export { prepareQueue } from "./first-use.ts";
export { checkOutcomeTopic, isOutcomeTopic, prepareOutcomeTopic } from "./outcome-topic.ts";
export { type Readiness, riskReporterFor } from "./readiness.ts";
export { checkSetupOptions, setUp } from "./setup.ts";
export type { Use } from "./use.ts";
