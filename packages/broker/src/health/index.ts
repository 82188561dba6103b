/** The rules behind `chronik status`, the findings in the console, and the health metrics. */

export { NodeHealth } from "./node-health.ts";
export { RiskCheck, type RiskInputs } from "./risks.ts";
export { checkSharedSettings } from "./shared-setting-rules.ts";
export { healthSubsystem } from "./subsystem.ts";
