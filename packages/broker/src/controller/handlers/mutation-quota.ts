import { errorCodes } from "@chronik/kafka-protocol";
import type { CommandResult, MetadataCommand } from "../../metadata/index.ts";
import type { RequestContext } from "../../ports.ts";
import type { Services } from "../../requests/index.ts";
import { dryRun } from "../../requests/index.ts";

const EXCEEDED: CommandResult = {
  error: errorCodes.THROTTLING_QUOTA_EXCEEDED,
  message:
    "the client has exceeded its controller_mutation_rate quota for creating and " + "deleting partitions; retry later",
};

/**
 * Charges the partitions that a command creates or deletes to the client's quota, if it has one. Returns null if the
 * command may proceed. As in Kafka, an invalid command is free, and a validate-only command costs the same as a real
 * one.
 */
export function overMutationQuota(
  services: Services,
  { quota }: RequestContext,
  command: MetadataCommand,
  partitions: number,
): CommandResult | null {
  if (!quota?.limitsMutations) return null;
  const { result } = dryRun(services, command);
  return result.error !== errorCodes.NONE || quota.takeMutations(partitions) ? null : EXCEEDED;
}
