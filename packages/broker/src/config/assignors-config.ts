import { type ConfigDefinition, splitList } from "./config-definition.ts";

/** The name of a server-side assignor, as a consumer sends it in `group.remote.assignor`. */
export type AssignorName = "uniform" | "range";

/** The default of `group.consumer.assignors`. */
export const DEFAULT_ASSIGNORS: readonly AssignorName[] = ["uniform", "range"];

const SPELLINGS: ReadonlyMap<string, AssignorName> = new Map([
  ["uniform", "uniform"],
  ["range", "range"],
  ["org.apache.kafka.coordinator.group.assignor.UniformAssignor", "uniform"],
  ["org.apache.kafka.coordinator.group.assignor.RangeAssignor", "range"],
]);

/** `group.consumer.assignors`. The value holds short names, without duplicates. */
export const assignorsConfig: ConfigDefinition<readonly AssignorName[], string> = {
  type: "list",
  default: DEFAULT_ASSIGNORS.join(","),
  doc:
    "The assignors that members that use the consumer group protocol may request with group.remote.assignor. The " +
    "first is the default. Each is uniform, range, or the class name of Kafka's implementation of either.",
  parse(text) {
    const names = new Set<AssignorName>();
    for (const item of splitList(text)) {
      const name = SPELLINGS.get(item);
      if (name === undefined) {
        const problem = `has the unknown assignor ${item}; use uniform or range (custom classes cannot be loaded)`;
        return { ok: false, problem };
      }
      names.add(name);
    }
    return names.size > 0
      ? { ok: true, value: [...names] }
      : { ok: false, problem: "must list uniform, range or both" };
  },
};
