/**
 * Exports that few users need, and whose members would fill a page. The page lists each with the first sentence of its
 * doc comment, and links to it lead to the list. The export and its members still need doc comments.
 */
export interface SummaryList {
  /** The entry point. */
  readonly specifier: string;
  /** Must be unique on the page. */
  readonly title: string;
  readonly introduction: string;
  readonly names: readonly string[];
}

export const SUMMARY_LISTS: readonly SummaryList[] = [
  {
    specifier: "@chronik/broker",
    title: "Compaction jobs",
    introduction: "With these types, Chronik's server runs log compaction on a worker thread.",
    names: ["BatchJob", "BatchJobResult", "BatchJobRunner", "HashKey", "JobRules", "KeyTable"],
  },
  {
    specifier: "@chronik/broker",
    title: "Resources of a request",
    introduction: "The broker's own handlers use these parts of a [`RequestContext`](#requestcontext).",
    names: ["ConnectionLifetime", "RequestQuota", "ResponseMemoryBudget"],
  },
  {
    specifier: "@chronik/broker/recovery",
    title: "Imported data directories",
    introduction: "[`chronik import`](../cli/import.md) and the restore of a backup build a data directory with these.",
    names: ["AdoptedMetadata", "AdoptedProducers", "AdoptedTopic", "AdoptingNode", "DroppedConfig", "OpenTransaction"],
  },
  {
    specifier: "@chronik/broker/testing",
    title: "Internals and test doubles",
    introduction:
      "Chronik's simulations and model checks use these exports. They mirror the inside of the broker, which " +
      "[Architecture](../../internals/architecture.md) describes.",
    names: [
      "CommandResult",
      "INITIAL_VOTERS_WAIT_MS",
      "MemoryBatch",
      "MemoryLogKey",
      "MemoryPartitionLog",
      "MetadataCommand",
      "MetadataImage",
      "NO_LEADER",
      "Partition",
      "PartitionImage",
      "registerNode",
      "ReplicaManager",
      "storeMetadata",
      "TestCluster",
      "TOPIC_ID",
      "TopicImage",
    ],
  },
  {
    specifier: "@chronik/raft-core",
    title: "Trace formats",
    introduction: "These are the parts of a [`TraceEvent`](#traceevent).",
    names: ["TraceConfChange", "TraceEventName", "TraceMessage", "TraceMessageName", "TraceProperties", "TraceRole"],
  },
  {
    specifier: "@chronik/wal",
    title: "Optional optimizations",
    introduction: "These types reuse memory, or move work off the event loop. A log is correct without them.",
    names: ["AppendAhead", "BufferOwner", "Buffers", "DescriptorLoan", "VerifiedRead", "VerifyingReader"],
  },
  {
    specifier: "@chronik/wal",
    title: "Kinds of replication messages",
    introduction:
      "The source and the sink create and handle each [`ReplicationMessage`](#replicationmessage). You need the " +
      "fields only to write a transport.",
    names: ["Acknowledge", "Batches", "Diverged", "Refused", "Subscribe", "Unsubscribe"],
  },
  {
    specifier: "@chronik/wal/inspect",
    title: "Contents of a journal",
    introduction: "These types describe the files, groups and frames of a journal, for tools that print them.",
    names: [
      "CheckpointedLog",
      "JournalControl",
      "JournalEnd",
      "JournalFileReport",
      "JournalFileRole",
      "JournalFrameReport",
      "JournalGroupReport",
      "JournalVisitor",
      "WalFrame",
      "WalFrameReport",
    ],
  },
];

/** Returns the list that has an export of a package. */
export function summaryListOf(packageName: string, exportName: string): SummaryList | undefined {
  return SUMMARY_LISTS.find(
    ({ specifier, names }) => `${specifier}/`.startsWith(`${packageName}/`) && names.includes(exportName),
  );
}
