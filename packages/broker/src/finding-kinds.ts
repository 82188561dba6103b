/**
 * The kinds of findings that a node reports. `createFinding` takes the severity from here, and the lists in
 * docs/reference/health.md are generated from here, so the manual agrees with the exit code of `chronik status`.
 */

export interface FindingDefinition {
  /** The section of the health reference. */
  readonly group:
    | "corruption"
    | "disks"
    | "nodes"
    | "replication"
    | "settings"
    | "queues"
    | "backup"
    | "mirrors"
    | "unchecked";
  /** A problem makes the cluster unhealthy, and a note does not. With `problemIf`, the rule decides for each finding. */
  readonly severity: "problem" | "note" | { readonly problemIf: string };
  /** Markdown, with links relative to the health reference. */
  readonly meaning: string;
  /** Markdown. A finding's own `advice` is more specific. */
  readonly remedy: string;
}

/** The keys are the values of a metric label and of a JSON field, so they must stay stable. */
export const FINDING_DEFINITIONS = {
  corruptJournal: {
    group: "corruption",
    severity: "problem",
    meaning: "A file that the next start needs is corrupt.",
    remedy: "[Keep the node running](../operations/storage-repair.md#corrupt-journal-or-checkpoint).",
  },
  corruptReplica: {
    group: "corruption",
    severity: "problem",
    meaning: "A read or the scrubber has found a [corrupt batch](../operations/storage-repair.md#corrupt-batches).",
    remedy:
      "It is repaired automatically. If no copy is intact, " +
      "[drop it](../operations/storage-repair.md#drop-corrupt-batches).",
  },
  failedReplica: {
    group: "corruption",
    severity: "problem",
    meaning: "A replica is quarantined or had an I/O error.",
    remedy:
      "It is rebuilt automatically if another replica is in sync. Otherwise, repair the disk or " +
      "[the log](../operations/storage-repair.md#quarantined-logs).",
  },
  droppedRecords: {
    group: "corruption",
    severity: "problem",
    meaning: "A repair has [dropped corrupt batches](../operations/storage-repair.md#drop-corrupt-batches).",
    remedy: "Delete the file that lists their offsets.",
  },
  lostReplica: {
    group: "corruption",
    severity: "problem",
    meaning: "The only in-sync replica returned without its data, or an unclean election has failed.",
    remedy: "[Restore the replica, or accept the loss](../operations/storage-repair.md#lost-replicas).",
  },
  lostRecords: {
    group: "corruption",
    severity: { problemIf: "version 0.4 or later recorded the loss" },
    meaning: "A topic may have lost records, or has gaps in its tiered records.",
    remedy: "[Acknowledge the loss](../operations/check-health.md#acknowledge-a-loss).",
  },
  hangingTransaction: {
    group: "corruption",
    severity: "problem",
    meaning: "A transaction is open in a partition, and no coordinator may end it.",
    remedy: "[Find its outcome, and abort it](../operations/transactions.md#transactions-after-an-unclean-election).",
  },
  fullDisk: {
    group: "disks",
    severity: "problem",
    meaning: "A node rejects records for lack of space, or has less than 64 MiB and at most 5% free.",
    remedy: "[Free some space](../operations/full-disk.md).",
  },
  failedDirectory: {
    group: "disks",
    severity: "problem",
    meaning: "A node cannot read its data directory.",
    remedy: "Check the node's log and its disk.",
  },
  lowJournalDisk: {
    group: "disks",
    severity: "note",
    meaning: "The [journal device](../operations/journal-device.md) is filling up.",
    remedy: "Add space.",
  },
  stalledDisk: {
    group: "disks",
    severity: "problem",
    meaning: "A write has not completed for `broker.session.timeout.ms`, or the node has not returned since.",
    remedy: "[Repair the disk](../operations/stalled-disk.md).",
  },
  noQuorum: {
    group: "nodes",
    severity: "problem",
    meaning: "A node knows no controller.",
    remedy: "Start or reconnect a majority of the voters.",
  },
  otherCluster: {
    group: "nodes",
    severity: "problem",
    meaning: "A node is contacted by nodes that have bootstrapped another cluster with the same id.",
    remedy: "[Keep one of the clusters](../operations/troubleshooting.md#two-clusters-with-the-same-id).",
  },
  unreachableNode: {
    group: "nodes",
    severity: "problem",
    meaning: "A node has had no connection with another live node for 3 s.",
    remedy: "Check that node, and the network between them.",
  },
  weakQuorum: {
    group: "nodes",
    severity: "problem",
    meaning: "There are three or more machines, but the quorum depends on one of them.",
    remedy: "Run `chronik member promote` or `chronik member demote`.",
  },
  missingNodes: {
    group: "nodes",
    severity: "problem",
    meaning: "There are fewer machines than `cluster.expected.size`.",
    remedy: "[Add nodes](../operations/add-a-node.md), or lower the setting.",
  },
  plaintextPeers: {
    group: "nodes",
    severity: { problemIf: "the node has run with it for a day" },
    meaning: "A node has `chronik.cluster.plaintext=true`, so any caller can act as a node.",
    remedy: "[Finish securing the nodes](security.md#change-how-nodes-authenticate).",
  },
  stopLease: {
    group: "nodes",
    severity: "note",
    meaning: "A node holds the [lease to stop](#the-lease-to-stop).",
    remedy: "Stop that node, or wait a minute.",
  },
  unfinalizedUpgrade: {
    group: "nodes",
    severity: "note",
    meaning: "The feature level has not been raised since an upgrade.",
    remedy:
      "Wait until it is raised automatically, or " +
      "[finalize the upgrade](../operations/upgrade.md#finalize-the-upgrade).",
  },
  changingSetting: {
    group: "nodes",
    severity: "note",
    meaning: "Finalizing the upgrade will change the value that a node uses for a setting.",
    remedy: "To keep the present value, set it in the configuration of every node first.",
  },
  overruledSetting: {
    group: "nodes",
    severity: "note",
    meaning:
      "A node's configuration has another value of a [shared setting](configuration.md#shared-settings) than the " +
      "cluster uses, or the cluster keeps a value that no node sets.",
    remedy: "Set the same value on all nodes.",
  },
  outOfSync: {
    group: "replication",
    severity: "problem",
    meaning: "A topic has offline or under-replicated partitions.",
    remedy: "Start the nodes that are down.",
  },
  missingReplicas: {
    group: "replication",
    severity: "problem",
    meaning: "A topic is still growing to its replication factor, automatically or by a move.",
    remedy: "Wait.",
  },
  singleCopy: {
    group: "replication",
    severity: {
      problemIf:
        "its `min.insync.replicas` is above 1 and its replication factor may be a former default, as after an " +
        "upgrade, an import or a restore",
    },
    meaning: "A topic stays at one replica although there are several machines.",
    remedy:
      "[Add replicas](../operations/replication-factor.md), or accept the single copy by setting " +
      "`min.insync.replicas=1` on the topic.",
  },
  weakMinIsr: {
    group: "replication",
    severity: "problem",
    meaning: "The transaction or share state topic has a lower minimum ISR than the nodes configure.",
    remedy: "Raise it with `chronik configs set`.",
  },
  uncleanElections: {
    group: "replication",
    severity: "note",
    meaning:
      "A topic allows unclean elections against the cluster's default, and may have copied that setting from a " +
      "node's file when it was created.",
    remedy: "Remove the setting with `chronik configs delete`, unless it is intended.",
  },
  pausedCopy: {
    group: "replication",
    severity: "problem",
    meaning: "A new or rebuilt replica waits for [disk space](../operations/rebalance.md#disk-space).",
    remedy: "Free some space.",
  },
  stalledMove: {
    group: "replication",
    severity: "problem",
    meaning: "The target of a move is down or cannot write, or could not copy or verify its log for 60 s.",
    remedy: "Remove the cause, or run `chronik partitions cancel`.",
  },
  throttle: {
    group: "replication",
    severity: { problemIf: "it names single replicas; one for all replicas (`*`) counts as deliberate" },
    meaning: "A topic has a replication throttle, but no move.",
    remedy: "Run `chronik partitions cancel` or `chronik configs delete`.",
  },
  sharedHost: {
    group: "settings",
    severity: "note",
    meaning: "The nodes run on fewer than three hosts, or share one without `chronik.nodes`.",
    remedy: "[Add nodes](../operations/add-a-node.md) on other hosts.",
  },
  unsafeReplication: {
    group: "settings",
    severity: "note",
    meaning: "Topics have two replicas, or new ones get fewer than three.",
    remedy: "[Add replicas](../operations/replication-factor.md), or raise the default.",
  },
  unsafeMinIsr: {
    group: "settings",
    severity: "note",
    meaning: "`min.insync.replicas` is 1, by default or on topics.",
    remedy: "Set it to 2.",
  },
  unsafeElections: {
    group: "settings",
    severity: "note",
    meaning: "`unclean.leader.election.enable` is true, by default or on topics.",
    remedy: "Set it to false.",
  },
  unsafeFlush: {
    group: "settings",
    severity: "note",
    meaning: "Topics have `flush.messages` above 1.",
    remedy: "Delete the setting.",
  },
  unattendedQueue: {
    group: "queues",
    severity: { problemIf: "a job has outlasted the topic's retention" },
    meaning:
      "A [queue](queue.md#declare-a-queue) has jobs, but is paused, has no workers, or has workers that are behind.",
    remedy: "Start, resume or add workers.",
  },
  lateSchedule: {
    group: "queues",
    severity: "problem",
    meaning:
      "A schedule topic cannot deliver its jobs, [holds](queue.md#held-jobs) some, is full, is more than 30 " +
      "s late, or was written under a clock that was ahead.",
    remedy: "Follow the advice in the finding.",
  },
  stalledDeadLetters: {
    group: "queues",
    severity: "problem",
    meaning: "Writing [dead letters](queue.md#dead-letters) has failed for 10 s.",
    remedy: "Restore, create or fix their topic.",
  },
  stalledSharePartition: {
    group: "queues",
    severity: "problem",
    meaning: "Loading or storing a share group's position has failed for 10 s.",
    remedy: "Follow the advice in the finding.",
  },
  blockedRegistry: {
    group: "queues",
    severity: "problem",
    meaning: "A node's [schema registry](../operations/schema-registry.md#the-topic-_schemas) rejects new schemas.",
    remedy: "Follow the advice in the finding.",
  },
  lateBackup: {
    group: "backup",
    severity: "problem",
    meaning:
      "The latest complete restore point is older than `remote.backup.max.age.ms`, records cannot be sealed or " +
      "copied, or deletion has fallen behind.",
    remedy: "Follow the advice in the finding.",
  },
  backupOff: {
    group: "backup",
    severity: "note",
    meaning: "The cluster has had a backup, but a node has no `remote.storage.url`.",
    remedy:
      "Set it again, or " +
      "[confirm that the backup is off](../operations/check-health.md#confirm-that-the-backup-is-off).",
  },
  corruptBackup: {
    group: "backup",
    severity: "problem",
    meaning: "The latest restore point, or the final point of a deleted topic, lacks an object.",
    remedy: "[Repair the backup](../operations/backup-and-restore.md#repair-a-backup).",
  },
  deletedTopic: {
    group: "backup",
    severity: {
      problemIf:
        "that has lasted twice `remote.backup.max.age.ms`, one of the topic's disks is full, or the backup is off",
    },
    meaning: "A deleted topic stays on the disks until the backup has its [last records](backup.md#deleted-topics).",
    remedy: "Wait, or give up those records with `chronik backup discard`.",
  },
  offlineDeletedTopic: {
    group: "backup",
    severity: { problemIf: "one of the conditions of `deletedTopic` holds" },
    meaning: "A deleted topic that waits for the backup has a [partition without a leader](backup.md#deleted-topics).",
    remedy: "Start its nodes, or restore the topic and then discard the deleted one.",
  },
  borrowedRecords: {
    group: "backup",
    severity: "note",
    meaning: "A restored topic still reads tiered records from its source.",
    remedy: "Set `remote.storage.url`, and the records are copied automatically.",
  },
  neededBackup: {
    group: "backup",
    severity: "note",
    meaning: "Topics or restore points [depend on another backup](backup.md#borrowed-records).",
    remedy: "Keep that backup.",
  },
  unheldBackup: {
    group: "backup",
    severity: { problemIf: "records that have not been copied yet are [in danger](backup.md#holds)" },
    meaning: "Another cluster may delete borrowed records.",
    remedy: "Follow the advice in the finding.",
  },
  heldBackup: {
    group: "backup",
    severity: {
      problemIf: "the hold cannot be read, or [two clusters use the backup](backup.md#moved-and-copied-nodes)",
    },
    meaning: "Another cluster [holds](backup.md#holds) a restore point.",
    remedy:
      "If that cluster no longer exists, run `chronik backup release`. Otherwise follow the advice in the finding.",
  },
  unconfirmedMove: {
    group: "backup",
    severity: { problemIf: "that has lasted a day" },
    meaning: "A node [may be a copy](backup.md#moved-and-copied-nodes), so nothing is deleted in the backup.",
    remedy: "Run `chronik backup confirm-move` if it was moved, or `chronik fork` if it is a copy.",
  },
  restoringTopic: {
    group: "backup",
    severity: "note",
    meaning: "A topic is unavailable until its restore is complete.",
    remedy: "Wait.",
  },
  stalledRestore: {
    group: "backup",
    severity: "problem",
    meaning: "The restore of a topic cannot proceed.",
    remedy: "Remove the cause, or delete the topic.",
  },
  unreadableTier: {
    group: "backup",
    severity: "problem",
    meaning:
      "A node cannot read [tiered](../operations/tiered-storage.md) records, or a follower without access to the " +
      "store stopped tiering at the last retention check.",
    remedy: "Restore the access, or [repair the lost object](../operations/tiered-storage.md#repair-a-lost-object).",
  },
  stoppedMirror: {
    group: "mirrors",
    severity: "problem",
    meaning: "A mirror topic cannot stay a true copy of its source, or `chronik mirror stop` was run.",
    remedy: "Delete the topic to copy it again, or promote it with `--force`. Resume with `chronik mirror start`.",
  },
  failingMirror: {
    group: "mirrors",
    severity: "problem",
    meaning: "A node has been unable to copy a partition for 30 seconds.",
    remedy: "Resolve the cause that it names. The mirror then continues.",
  },
  mirrorLag: {
    group: "mirrors",
    severity: "problem",
    meaning: "The records or the group offsets of a mirror are more than a minute behind the source.",
    remedy: "End an open transaction at the source, or raise the rate limit.",
  },
  incompleteMirror: {
    group: "mirrors",
    severity: "problem",
    meaning: "A topic, the ACLs, the quotas or the offsets of a group should be mirrored, and cannot be.",
    remedy: "Resolve the cause that it names, or leave that part out with `chronik mirror start`.",
  },
  lateMirrorWrite: {
    group: "mirrors",
    severity: "problem",
    meaning: "The source has records of a promoted topic that this cluster lacks.",
    remedy: "Move the remaining producers, copy the records that you need, and run `chronik mirror stop`.",
  },
  overtakenMirror: {
    group: "mirrors",
    severity: "note",
    meaning: "Within the last hour, the source deleted records before they were copied.",
    remedy: "If consumers here need every record, raise the source's retention.",
  },
  mirror: {
    group: "mirrors",
    severity: "note",
    meaning: "The cluster follows another one, and its mirror topics are read-only.",
    remedy: "None. `chronik mirror status` shows the details.",
  },
} as const satisfies Record<string, FindingDefinition>;

export type FindingKind = keyof typeof FINDING_DEFINITIONS;

export const FINDING_KINDS = Object.keys(FINDING_DEFINITIONS) as readonly FindingKind[];
