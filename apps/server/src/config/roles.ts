import type { NodeConfigName } from "@chronik/broker/internal";
import type { Setting } from "@chronik/common";

/**
 * Returns an error if `process.roles` names only one role, as in Kafka's `controller.properties` and
 * `broker.properties`. The rest of such a file makes sense only for that role, so this is the only error reported.
 */
export function singleRoleProblem(settings: ReadonlyMap<NodeConfigName, Setting>): string | undefined {
  const setting = settings.get("process.roles");
  const role = setting?.value.trim();
  if (setting === undefined || (role !== "broker" && role !== "controller")) return undefined;
  const file = role === "broker" ? "broker.properties" : "controller.properties";
  return (
    `${setting.origin}: process.roles=${role} is not supported: every node is both broker and controller; start ` +
    `from Kafka's server.properties instead of ${file}, or set process.roles=broker,controller and put a client ` +
    "listener and a controller listener in listeners"
  );
}
