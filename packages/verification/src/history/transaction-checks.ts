import type { Anomaly, Evidence, Expiry } from "./evidence.ts";
import { expiresBetween, mayExpireBetween, offsetExpiries } from "./expiry-checks.ts";
import type { CommittedOperation, PollOperation, SendOperation, TransactionOperation } from "./operation.ts";
import { isLost, type PartitionFacts, partitionFacts } from "./partition-facts.ts";

/** A transaction, and what read_committed consumers observed of it. */
interface TransactionOutcome {
  readonly transaction: TransactionOperation;
  /** A record that such a consumer received. */
  readonly seen: SendOperation | null;
  /** A poll that returned it; null if it appeared only in the final read. */
  readonly seenBy: PollOperation | null;
  /** A record that is missing at the end without another explanation. */
  readonly missing: SendOperation | null;
}

/**
 * Checks that each transaction is atomic across its partitions and matches its reported outcome.
 *
 * - aborted-read: a read_committed consumer received a record of a transaction that definitely did not commit.
 * - lost-transaction: the commit was acknowledged, but a record is missing.
 * - torn-transaction: some of its records are committed and others are not.
 */
export function transactions(evidence: Evidence): Anomaly[] {
  return outcomes(evidence).flatMap(({ transaction, seen, seenBy, missing }) => {
    const { name, type } = transaction;
    const anomaly = (what: string, detail: string): Anomaly[] => {
      const operations = [transaction, seenBy, seen, missing].filter((operation) => operation !== null);
      return [{ name: what, detail: `${name}: ${detail}`, operations }];
    };
    const where = ({ value, topic, partition }: SendOperation) => `${value} in ${topic}-${partition}`;
    if (type === "fail" && seen !== null) {
      return anomaly("aborted-read", `${where(seen)} was read, and the transaction is not committed`);
    }
    if (type === "ok" && missing !== null) {
      return anomaly("lost-transaction", `it was committed, but ${where(missing)} is missing`);
    }
    if (seen === null || missing === null) return [];
    return anomaly("torn-transaction", `${where(seen)} is committed, and ${where(missing)} is not`);
  });
}

/**
 * Checks that a group's final offsets were committed atomically with the records of their transaction.
 *
 * - aborted-commit: the offsets belong to a transaction that did not commit.
 * - lost-commit: a later committed transaction also had offsets, and they have not expired.
 * - phantom-commit: the offsets have expired.
 */
export function transactionOffsets(evidence: Evidence): Anomaly[] {
  if (evidence.committedLogs === undefined) return [];
  const known = outcomes(evidence).filter(({ transaction }) => transaction.offsets !== undefined);
  const reads = evidence.history.of("committed").filter(({ type, generation }) => type === "ok" && generation === null);
  return reads.flatMap((read) => {
    const own = known.filter(({ transaction: { offsets } }) => {
      return offsets!.group === read.group && offsets!.partition === read.partition && offsets!.topic === read.topic;
    });
    return own.length === 0 ? [] : whyWrong(read, own, offsetExpiries(read, evidence.expiry));
  });
}

function whyWrong(
  read: CommittedOperation,
  outcomes: readonly TransactionOutcome[],
  expiries: readonly Expiry[],
): Anomaly[] {
  const what = `${read.group}: ${read.offset} was read, of ${read.metadata || "no transaction"}`;
  const found = outcomes.find(({ transaction }) => transaction.name === read.metadata);
  const isAborted =
    found !== undefined &&
    (found.transaction.type === "fail" || (found.transaction.type !== "ok" && found.missing !== null));
  if (isAborted) {
    const detail = `${what}, which is not committed`;
    return [{ name: "aborted-commit", detail, operations: [found.transaction, read] }];
  }
  if (found !== undefined && expiresBetween(expiries, found.transaction, read)) {
    return [{ name: "phantom-commit", detail: `${what}, which has expired`, operations: [found.transaction, read] }];
  }
  const later = outcomes.find(({ transaction, seen }) => {
    if (found === undefined && mayExpireBetween(expiries, transaction, read)) return false;
    const isCommitted = transaction.type === "ok" || (transaction.type !== "fail" && seen !== null);
    return isCommitted && (found === undefined || follows(transaction, found.transaction));
  });
  if (later === undefined) return [];
  const detail = `${what}, and ${later.transaction.name} has committed ${later.transaction.offsets!.offset}`;
  return [{ name: "lost-commit", detail, operations: [later.transaction, read] }];
}

/** Orders two transactions of one transactional id. If clients overlap, the epoch decides. */
function follows(later: TransactionOperation, earlier: TransactionOperation): boolean {
  const isSameProducer = later.producerId === earlier.producerId && later.producerEpoch !== earlier.producerEpoch;
  return isSameProducer ? later.producerEpoch > earlier.producerEpoch : later.invoked > earlier.invoked;
}

/** zombie-write: the log contains a record that a producer sent after its successor was initialized. */
export function zombieWrites(evidence: Evidence): Anomaly[] {
  const { history } = evidence;
  const successors = history.of("init-producer").filter(({ type }) => type === "ok");
  if (successors.length < 2) return [];
  const owners = new Map(history.of("transaction").map((transaction) => [transaction.name, transaction]));
  return partitionFacts(evidence).flatMap(({ name, sends, logValues }) =>
    sends.flatMap((send) => {
      const owner = owners.get(send.transaction ?? "");
      if (owner === undefined || !logValues.has(send.value)) return [];
      const successor = successors.find(
        ({ transactionalId, producerId, producerEpoch, completed }) =>
          transactionalId === owner.transactionalId &&
          producerId === owner.producerId &&
          producerEpoch! > owner.producerEpoch &&
          completed < send.invoked,
      );
      if (successor === undefined) return [];
      const detail =
        `${name}: ${send.value} was sent in epoch ${owner.producerEpoch} when ` +
        `${successor.producerEpoch} had begun`;
      return [{ name: "zombie-write", detail, operations: [successor, send] }];
    }),
  );
}

function outcomes(evidence: Evidence): TransactionOutcome[] {
  const { history, committedLogs } = evidence;
  const all = history.of("transaction");
  if (committedLogs === undefined || all.length === 0) return [];
  const partitions = partitionFacts(evidence);
  const allSends = partitions.flatMap((facts) => facts.sends.map((send) => ({ facts, send })));
  const partOf = Map.groupBy(allSends, ({ send }) => send.transaction);
  const polled = new Map<string, PollOperation>();
  for (const poll of partitions.flatMap(({ polls }) => polls)) {
    if (poll.readCommitted === true) for (const { value } of poll.records) polled.set(value, poll);
  }
  const committed = new Set(committedLogs.flatMap(({ records }) => records.map(({ value }) => value)));
  return all.map((transaction) => {
    // The next marker of its producer, or an operator, decides about a part whose outcome is unknown.
    const sends = (partOf.get(transaction.name) ?? []).filter(({ send }) => !evidence.isUndecided?.(send));
    const seen = sends.find(({ send }) => committed.has(send.value) || polled.has(send.value))?.send ?? null;
    const missing = sends.find(({ facts, send }) => !committed.has(send.value) && !mayBeMissing(facts, send, evidence));
    return { transaction, seen, seenBy: polled.get(seen?.value ?? "") ?? null, missing: missing?.send ?? null };
  });
}

/** Returns whether the record was deleted, compacted away or discarded by an unclean election. */
function mayBeMissing(facts: PartitionFacts, send: SendOperation, evidence: Evidence): boolean {
  const { log } = facts;
  if (log === null || isLost(facts, send, evidence)) return true;
  const { key, offset } = send;
  if (evidence.isOrphaned?.(facts, offset ?? -1)) return true;
  const isDeleted = log.startOffset > 0 && (typeof offset !== "number" || offset < log.startOffset);
  return isDeleted || (evidence.compacted === true && replaced(facts, { key, offset: offset ?? null }));
}

function replaced({ log, isAborted }: PartitionFacts, send: { key: string | null; offset: number | null }): boolean {
  return log!.records.some(
    ({ key, offset, value }) => key === send.key && offset > (send.offset ?? -1) && !isAborted(value),
  );
}
