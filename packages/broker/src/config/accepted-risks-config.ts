import { type ConfigDefinition, splitList } from "./config-definition.ts";

export const ACCEPTED_RISKS = "health.accepted.risks";

/** The kinds of notes about a choice that weakens the guarantees. */
export const SETTING_RISKS = [
  "sharedHost",
  "unsafeElections",
  "unsafeFlush",
  "unsafeMinIsr",
  "unsafeReplication",
] as const;

export type SettingRisk = (typeof SETTING_RISKS)[number];

/** Risks that earlier releases reported. Their names remain in configuration files and in the metadata. */
const FORMER_RISKS = ["unsafeBootstrap"];

export const ACCEPTED_RISKS_CONFIG: ConfigDefinition<readonly string[], string> = {
  type: "list",
  default: "",
  doc:
    "The risks that are intended, so that chronik status and chronik config check do not report them: " +
    `${SETTING_RISKS.join(", ")}, or the entry that the note about a backup that is off suggests.`,
  parse(text) {
    const value = splitList(text);
    const risks = [...SETTING_RISKS, ...FORMER_RISKS];
    const unknown = value.find((item) => !risks.includes(item) && !/^backupOff:\d+$/.test(item));
    if (unknown === undefined) return { ok: true, value };
    const known = `${SETTING_RISKS.join(", ")}, or backupOff:<number> as chronik status suggests it`;
    return { ok: false, problem: `has the unknown risk ${unknown}; use ${known}` };
  },
};
