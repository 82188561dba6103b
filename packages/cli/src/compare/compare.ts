import { type ComparedPart, type CompareOptions, checkDistinctClusters, compareClusters } from "@chronik/client";
import { UsageError } from "@chronik/common";
import { type RegistryFlags, registryUrlOf } from "../connection-options.ts";
import { type JsonFlag, type Output, OutputClosed, printOutcome } from "../output.ts";
import { findRegistryAt } from "../schemas/open-registry.ts";
import { type Connection, readConnection } from "../with-cluster.ts";
import { comparisonLines } from "./comparison-lines.ts";
import { readOtherConnection } from "./other-connection.ts";
import { ProgressLine } from "./progress-line.ts";

export interface CompareFlags extends RegistryFlags, JsonFlag {
  readonly otherCommandConfig?: string;
  readonly otherSchemaRegistry?: string;
  readonly topic?: readonly string[];
  readonly skip?: readonly ComparedPart[];
  readonly records?: boolean;
}

export async function compareCommand(otherServers: string, flags: CompareFlags, output: Output): Promise<number> {
  const first = await readConnection(flags);
  const other = await readOtherConnection(otherServers, flags.otherCommandConfig, first);
  const skip = [...(flags.skip ?? []), ...(flags.records === false ? (["records"] as const) : [])];
  const progress = new ProgressLine(flags);
  try {
    // This comes before the search for registries, because its errors name the cluster.
    await checkDistinctClusters({ first: first.cluster, other: other.cluster });
    const comparison = await compareClusters(first.cluster, other.cluster, {
      topics: flags.topic ?? [],
      skip,
      registries: skip.includes("schemas") ? {} : await findRegistries(first, other, flags),
      onProgress: (state) => progress.update(state),
    });
    progress.clear();
    try {
      printOutcome(
        output,
        flags,
        comparisonLines(comparison, { first: first.servers, other: other.servers }),
        comparison,
      );
      output.flush?.();
    } catch (error) {
      // A reader such as `head` must not turn a difference into exit code 0.
      if (!(error instanceof OutputClosed)) throw error;
    }
    return comparison.agrees ? 0 : 1;
  } finally {
    progress.clear();
    first.cluster.close();
    other.cluster.close();
  }
}

async function findRegistries(
  firstConnection: Connection,
  otherConnection: Connection,
  flags: CompareFlags,
): Promise<NonNullable<CompareOptions["registries"]>> {
  const first = await findRegistryAt(registryUrlOf(flags, process.env), firstConnection);
  const other = await findRegistryAt(flags.otherSchemaRegistry, otherConnection);
  if (first !== null && first.location === other?.location) {
    const advice = "name each cluster's own registry, or add --skip schemas";
    throw new UsageError(`both clusters use the schema registry at ${first.location}; ${advice}`);
  }
  return { first: first?.client ?? null, other: other?.client ?? null };
}
