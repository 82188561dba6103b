import { errorCodes } from "@chronik/kafka-protocol";
import { validateClientMetricsConfig } from "../../../config/index.ts";
import type { AlterClientMetrics, CommandResult } from "../../../metadata/index.ts";
import { dryRun, type ProposeInTime, type Services } from "../../../requests/index.ts";
import type { ResourceChanges } from "./resource-changes.ts";

/** Changes a client metrics subscription. The first configuration creates it, and it ends with its last one. */
export function alterClientMetrics(
  services: Services,
  { resourceName: subscription, changes, replace }: ResourceChanges,
  { validateOnly, propose }: { readonly validateOnly: boolean; readonly propose: ProposeInTime },
  done: (result: CommandResult) => void,
): void {
  const command: AlterClientMetrics = {
    kind: "alterClientMetrics",
    subscription,
    replace,
    changes: changes.map(({ name, operation, value }) => ({ name, operation, value: value ?? "" })),
  };
  const set = command.changes.filter(({ operation }) => operation !== "delete");
  if (set.some(({ operation }) => operation !== "set")) {
    return done({ error: errorCodes.INVALID_CONFIG, message: "a subscription's values can only be set or deleted" });
  }
  // This comes first, because it bounds the size of what is parsed.
  const { result } = dryRun(services, command);
  if (result.error !== errorCodes.NONE) return done(result);
  for (const { name, value } of set) {
    const rejection = validateClientMetricsConfig(name, value);
    if (rejection !== null) return done(rejection);
  }
  if (validateOnly) done(result);
  else propose(command, done);
}
