import { type ConfigDefinition, splitList } from "./config-definition.ts";

/** The retention policies that apply to old records. May be empty. */
export type CleanupPolicy = ReadonlySet<"delete" | "compact">;

export const cleanupPolicyConfig: ConfigDefinition<CleanupPolicy, string> = {
  type: "list",
  default: "delete",
  doc:
    "The retention policy for log segments. The delete policy discards old segments according to retention.ms " +
    "and retention.bytes. The compact policy retains the latest record for each key. Both can be given, " +
    "separated by a comma. If empty, records are retained forever.",
  parse(text) {
    const given = splitList(text);
    const known = given.filter((policy) => policy === "delete" || policy === "compact");
    if (known.length === given.length) return { ok: true, value: new Set(known) };
    return { ok: false, problem: "must be delete or compact, or both" };
  },
};
