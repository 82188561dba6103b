/** Explains why a comparison can neither pass nor blame the service. */
import { escapeLine, shellWord } from "@chronik/common";
import { RunFailure } from "../service/failure.ts";
import { clipped } from "../service/report/text.ts";
import type { Snapshot } from "./items.ts";
import type { Model } from "./rule.ts";
import { isPosition } from "./values.ts";

const TEXT_MAX = 300;

/** Returns a failure that names the data that varies without faults, unless all of it is evidently generated. */
export function varyingDataOf(model: Model, snapshots: readonly Snapshot[]): RunFailure | undefined {
  const collections = new Map(snapshots.flatMap((snapshot) => [...snapshot.collections]));
  const varying = [...model].flatMap(([title, rule]) => {
    const { name, kind } = collections.get(title)!;
    const requests = snapshots.map((run) => run.collections.get(title)?.ambiguousRequest);
    if (requests.every((request) => request !== undefined)) {
      const what =
        `the number of requests ${clipped(requests[0]!, TEXT_MAX)}, which the service also sends without any input. ` +
        "To ignore only these, give them a route of their own";
      return { name, what };
    }
    if (rule !== null) {
      const whatOf = (path: string) => (isPosition(path) ? "the order of the elements" : "the value");
      return (rule.unexplained ?? []).map((path) => ({ name: `${name}.${path}`, what: whatOf(path) }));
    }
    const sizes = snapshots.map((run) => run.collections.get(title)?.items.length ?? 0);
    return { name, what: `the number of ${kind === "http" ? "HTTP requests" : "results"} (${sizes.join(", ")})` };
  });
  if (varying.length === 0) return undefined;
  const lines = [
    "the result is inconclusive. This data varies even without faults, so a bug in it would not be found:",
    ...varying.map(({ name, what }) => `  ${name}: ${what}`),
    "If it should not vary, the service has a race. If it may vary, declare that with the option ignore, or with:",
    `  ${varying.map(({ name }) => `--ignore ${shellWord(name)}`).join(" ")}`,
    "To test such data, write a check for simulate().",
  ];
  return new RunFailure("check", lines.map(escapeLine).join("\n"));
}
