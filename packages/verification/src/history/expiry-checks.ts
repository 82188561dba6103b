import type { Anomaly, Evidence, Expiry } from "./evidence.ts";
import type { History } from "./history.ts";
import type { Operation } from "./operation.ts";

/** Maximum difference between the clocks of two coordinators, per millisecond of the run. */
const DRIFT = 0.001;
/** Timestamps are whole milliseconds. */
const ROUNDING_MS = 1;

/** early-expiry: an offset or a transactional id expired, although it was used within its period. */
export function earlyExpiries({ history, expiry }: Evidence): Anomaly[] {
  if (expiry === undefined) return [];
  return expiry.all.flatMap((expired) => {
    const { kind, name, writtenAtMs } = expired;
    // An empty group has no period of its own. It lasts as long as its offsets.
    if (kind === "group") return [];
    const periodMs = kind === "offset" ? expiry.offsetsMs : expiry.transactionalIdMs;
    const idleMsMin = periodMs - DRIFT * writtenAtMs - ROUNDING_MS;
    const recent = usesOf(expired, history).findLast(
      (use) => use.type === "ok" && use.completedAtMs < writtenAtMs && writtenAtMs - startMsOf(use) < idleMsMin,
    );
    if (recent === undefined) return [];
    const detail = `${name}: the ${kind} expired after ${writtenAtMs - startMsOf(recent)} of ${periodMs} ms`;
    return [{ name: "early-expiry", detail, operations: [recent] }];
  });
}

function usesOf({ kind, name, partition }: Expiry, history: History): Operation[] {
  const transactions = history.of("transaction");
  if (kind === "transactionalId") {
    return [...history.of("init-producer"), ...transactions].filter(({ transactionalId }) => transactionalId === name);
  }
  return [
    // Only a classic group stores when it became empty. For others, a new coordinator counts from the commit.
    ...history.of("assigned").filter(({ group, protocol }) => group === name && protocol === undefined),
    ...history.of("commit").filter((commit) => commit.group === name && commit.partition === partition),
    ...transactions.filter(({ offsets }) => offsets?.group === name && offsets.partition === partition),
  ];
}

/** Lists the expiries of a group, after each of which its generations start again. */
export function groupExpiries(group: string, expiry: Evidence["expiry"]): Expiry[] {
  return expiry?.all.filter(({ kind, name }) => kind === "group" && name === group) ?? [];
}

export function offsetExpiries(of: { group: string; partition: number }, expiry: Evidence["expiry"]): Expiry[] {
  return expiry?.all.filter(({ name, partition }) => name === of.group && partition === of.partition) ?? [];
}

/** Returns whether one of the expiries may lie between two operations. */
export function mayExpireBetween(expiries: readonly Expiry[], one: Operation, other: Operation): boolean {
  const fromMs = Math.min(startMsOf(one), startMsOf(other));
  const untilMs = Math.max(one.completedAtMs, other.completedAtMs);
  return expiries.some(({ writtenAtMs }) => writtenAtMs >= fromMs && writtenAtMs <= untilMs);
}

/** Returns whether the offset certainly expired after a commit, and before a read began. */
export function expiresBetween(expiries: readonly Expiry[], commit: Operation, read: Operation): boolean {
  if (commit.type !== "ok") return false;
  return expiries.some((one) => one.writtenAtMs > commit.completedAtMs && one.committedAtMs < read.invokedAtMs);
}

/** An assignment is recorded when it arrives, which may be long after the coordinator has made it. */
function startMsOf(operation: Operation): number {
  return (operation.f === "assigned" ? operation.requestedAtMs : undefined) ?? operation.invokedAtMs;
}
