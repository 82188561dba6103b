import { incrementalAlterConfigs } from "@chronik/kafka-protocol";
import type { KafkaControls } from "../types.ts";
import { formatValue, invalid } from "./control-error.ts";
import type { LocalNodes } from "./local-nodes.ts";
import { expectNoError } from "./retry.ts";

const GROUP_RESOURCE = 32;
const SET = 0;

/**
 * Sets configurations of a group. Resolves when every responsive node has applied them.
 *
 * @throws ControlError if Kafka rejects a name or a value.
 */
export async function configureGroup(
  nodes: LocalNodes,
  ...[group, configs]: Parameters<KafkaControls["configureGroup"]>
): Promise<void> {
  if (typeof group !== "string") throw invalid(`group must be a group id, not ${formatValue(group)}`);
  if (typeof configs !== "object" || configs === null || Array.isArray(configs)) {
    throw invalid(
      `configs must be an object, like { "share.auto.offset.reset": "earliest" }; not ${formatValue(configs)}`,
    );
  }
  const changes = Object.entries(configs).map(([name, value]) => ({
    name,
    value: String(value),
    configOperation: SET,
  }));
  const resources = [{ resourceType: GROUP_RESOURCE, resourceName: group, configs: changes }];
  const { responses } = await nodes.requestAny(incrementalAlterConfigs, { resources });
  expectNoError(`group ${group} cannot be configured`, responses[0]!);
  await nodes.untilMetadataApplied();
}
