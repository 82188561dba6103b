import type { Anomaly, Evidence, Expiry, Loss } from "./evidence.ts";
import { expiresBetween, groupExpiries, mayExpireBetween, offsetExpiries } from "./expiry-checks.ts";
import type { AssignedOperation, CommitOperation, CommittedOperation } from "./operation.ts";
import { compactedAtMs, isDiscarded, type PartitionFacts, partitionFacts } from "./partition-facts.ts";

/** two-owners: two members of a group have the same partition in one generation. */
export function twoOwners({ history, expiry }: Evidence): Anomaly[] {
  const owners = new Map<string, AssignedOperation>();
  const anomalies: Anomaly[] = [];
  for (const assigned of history.of("assigned")) {
    const { group, generation, member, topic, partitions } = assigned;
    const expiries = groupExpiries(group, expiry);
    for (const partition of partitions) {
      const what = `${group} generation ${generation} ${topic}-${partition}`;
      const owner = owners.get(what);
      if (owner === undefined || mayExpireBetween(expiries, owner, assigned)) owners.set(what, assigned);
      else if (owner.member !== member) {
        const detail = `${what}: ${owner.member} and ${member}`;
        anomalies.push({ name: "two-owners", detail, operations: [owner, assigned] });
      }
    }
  }
  return anomalies;
}

/**
 * fenced-commit: a commit succeeded although it started after a later generation was assigned. With the consumer
 * protocol, this applies only if another member received the partition in a later epoch.
 */
export function fencedCommits({ history, expiry }: Evidence): Anomaly[] {
  const assignments = history.of("assigned");
  return history.of("commit").flatMap((commit) => {
    if (commit.type !== "ok") return [];
    const later = assignments.find(
      (assigned) =>
        assigned.group === commit.group &&
        assigned.generation > commit.generation &&
        assigned.completed < commit.invoked &&
        !mayExpireBetween(groupExpiries(commit.group, expiry), assigned, commit) &&
        (assigned.protocol === undefined || takesOver(assigned, commit)),
    );
    if (later === undefined) return [];
    const detail = `${commit.group}: generation ${commit.generation} committed after ${later.generation} had started`;
    return [{ name: "fenced-commit", detail, operations: [later, commit] }];
  });
}

function takesOver({ member, partitions }: AssignedOperation, commit: CommitOperation): boolean {
  return member !== commit.member && partitions.includes(commit.partition);
}

/**
 * Checks the offset reads that must be up to date: any read at the end of a run, and a member's read with respect to
 * earlier generations. (Commits from earlier generations precede the member's assignment in the log, and none is
 * accepted after it. Other readers may have reached a deposed coordinator.)
 *
 * - lost-commit: the read returned an offset that another commit had replaced, or none although one was committed.
 * - phantom-commit: the offset has expired or was never committed, or its commit was definitely rejected.
 * - unrewound-commit: the offset was committed before a loss of records below it.
 *
 * A commit is read as the offset of a later loss, if that is lower. A coordinator that does not know of the loss yet
 * does not rewind it, and takes a new commit for an earlier one.
 */
export function committedOffsets(evidence: Evidence): Anomaly[] {
  const { history } = evidence;
  const commits = Map.groupBy(history.of("commit"), nameOf);
  const consumerProtocolGroups = new Set(
    history.of("assigned").flatMap(({ group, protocol }) => (protocol ? [group] : [])),
  );
  return history.of("committed").flatMap((read) => {
    const usesConsumerProtocol = consumerProtocolGroups.has(read.group);
    const losses = evidence.lossesOf?.(read) ?? [];
    const expiries = offsetExpiries(read, evidence.expiry);
    const anomaly = checkRead(read, commits.get(nameOf(read)) ?? [], { usesConsumerProtocol, losses, expiries });
    return anomaly === null ? [] : [anomaly];
  });
}

interface ReadContext {
  readonly usesConsumerProtocol: boolean;
  readonly losses: readonly Loss[];
  readonly expiries: readonly Expiry[];
}

function checkRead(
  read: CommittedOperation,
  all: readonly CommitOperation[],
  { usesConsumerProtocol, losses, expiries }: ReadContext,
): Anomaly | null {
  // Transactional commits carry metadata and are checked by `transactionOffsets`.
  if (read.type !== "ok" || read.offset === undefined || (read.metadata ?? "") !== "") return null;
  const commits = all.filter(
    (commit) => commit.type !== "fail" && commit.invoked < read.completed && !expiresBetween(expiries, commit, read),
  );
  const visible = commits.filter((commit) => mustBeSeen(commit, read) && !mayExpireBetween(expiries, commit, read));
  const what = `${nameOf(read)}: ${read.offset} was read`;
  const candidates = commits.filter((commit) => offsetsOf(commit, read, losses).includes(read.offset!));
  if (read.offset >= 0 && candidates.length === 0) {
    const stale = commits.find(({ offset }) => offset === read.offset);
    if (stale !== undefined) {
      return { name: "unrewound-commit", detail: `${what}, which precedes a loss`, operations: [stale, read] };
    }
    return { name: "phantom-commit", detail: `${what}, which has expired or was never committed`, operations: [read] };
  }
  const current = candidates.some((commit) => !visible.some((later) => replaces(later, commit, usesConsumerProtocol)));
  if (current || (read.offset < 0 && visible.length === 0)) return null;
  const newest = visible.at(-1)!;
  const detail = `${what}, and ${newest.offset} had been committed in generation ${newest.generation}`;
  return { name: "lost-commit", detail, operations: [newest, read] };
}

/** Returns the offsets that the read may return for the commit. */
function offsetsOf(commit: CommitOperation, read: CommittedOperation, losses: readonly Loss[]): number[] {
  const possible = losses.filter((loss) => commit.invokedAtMs <= loss.unnoticedUntilMs);
  const certain = possible.filter(
    (loss) => commit.type === "ok" && commit.completedAtMs < loss.atMs && loss.unnoticedUntilMs < read.invokedAtMs,
  );
  const highest = Math.min(commit.offset, ...certain.map(({ offset }) => offset));
  const lower = possible.filter(({ offset, atMs }) => offset < highest && atMs <= read.completedAtMs);
  return [highest, ...lower.map(({ offset }) => offset)];
}

/** Returns whether the commit completed before the read started and the reader is guaranteed to see it. */
function mustBeSeen(commit: CommitOperation, read: CommittedOperation): boolean {
  if (commit.type !== "ok" || commit.completed >= read.invoked) return false;
  return read.generation === null || commit.generation < read.generation;
}

/**
 * Returns whether `later` certainly took effect after `commit`, however delayed that was. With the consumer protocol, a
 * member may still commit with a previous epoch.
 */
function replaces(later: CommitOperation, commit: CommitOperation, usesConsumerProtocol: boolean): boolean {
  const isFenced = commit.generation < later.generation && !(usesConsumerProtocol && commit.member === later.member);
  return commit.completed < later.invoked || isFenced;
}

function nameOf({ group, topic, partition }: CommitOperation | CommittedOperation): string {
  return `${group} ${topic}-${partition}`;
}

/**
 * unseen: a group committed an offset above a record that none of its members received. Groups start at the beginning
 * of the log.
 */
export function unseenRecords(evidence: Evidence): Anomaly[] {
  const groups = new Set(evidence.history.of("commit").map(({ group }) => group));
  const facts = partitionFacts(evidence);
  return [...groups].flatMap((group) => facts.flatMap((partition) => unseenBy(group, partition, evidence)));
}

function unseenBy(group: string, facts: PartitionFacts, evidence: Evidence): Anomaly[] {
  const { history } = evidence;
  const { log, topic, partition } = facts;
  const commits = history
    .of("commit")
    .filter((one) => one.type === "ok" && one.group === group && one.topic === topic && one.partition === partition);
  const end = commits.reduce((max, commit) => Math.max(max, commit.offset), 0);
  const polls = facts.polls.filter((poll) => poll.group === group);
  const seen = new Set(polls.flatMap(({ records }) => records.map(({ offset }) => offset)));
  // A read_committed group has no polls at all if every record was aborted.
  const readsCommitted = polls.every((poll) => poll.readCommitted === true);
  const missed = log?.records.find(
    (record) =>
      record.offset < end &&
      !seen.has(record.offset) &&
      !Number.isFinite(compactedAtMs(facts, record.offset, evidence)) &&
      !(readsCommitted && (facts.isAborted(record.value) || evidence.isUndecided?.({ ...facts, ...record }))) &&
      !isDiscarded(facts, record.offset, evidence),
  );
  if (missed === undefined) return [];
  const detail = `${facts.name}: ${group} committed ${end} but never received ${missed.value} at ${missed.offset}`;
  return [{ name: "unseen", detail, operations: commits.slice(-1) }];
}
