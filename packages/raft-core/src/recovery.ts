import {
  addressOf,
  type Configuration,
  configurationOf,
  encodeConfiguration,
  membersOf,
  sorted,
} from "./configuration.ts";
import { RaftCore } from "./core.ts";
import { NO_NODE, type NodeId } from "./entry.ts";
import { invariant } from "./error.ts";
import { type RaftOptions, resolveOptions } from "./options.ts";
import type { LogWrite } from "./ports.ts";

/*
 * Unsafe quorum recovery. A group that has permanently lost its majority cannot commit anything, not even a membership
 * change. Raft has no safe way out: an operator must declare the lost voters dead. This module implements that
 * decision.
 */

/** The survivor's usual startup options, which supply the membership if its log holds no configuration. */
export type RecoveryOptions = Pick<RaftOptions, "id" | "voters" | "learners" | "witnesses" | "witness" | "log">;

/** The write that recovers the group and a report of its effects, or the reason for the rejection. */
export type RecoveryResult =
  | { readonly ok: true; readonly write: LogWrite; readonly report: RecoveryReport }
  | { readonly ok: false; readonly reason: RecoveryRefusal };

/** Why the group cannot be recovered from this node. */
export type RecoveryRefusal =
  /** A witness has no data to recover from. */
  | "witness"
  /** The node is not in the log's latest configuration: it belongs to another group or was removed. */
  | "notMember"
  /** The node is already the only voter, so there is nothing to recover. */
  | "soleVoter";

/** The effects of a recovery. */
export interface RecoveryReport {
  readonly id: NodeId;
  readonly previousTerm: number;
  /** Term of the new configuration entry. See {@link RECOVERY_TERM_GAP}. */
  readonly term: number;
  /** The last configuration in the log, committed or not, and its index, which is 0 if it came from the options. */
  readonly previousConfiguration: Configuration;
  readonly previousConfigurationIndex: number;
  /** The removed voters, by ascending id. None of them may ever be restarted on its old disk. */
  readonly excludedVoters: readonly NodeId[];
  /**
   * Index of the new configuration, in which this node is the only member. The log ends here; later entries are lost.
   */
  readonly configurationIndex: number;
  /**
   * Entries `[from, to]` that were not known to be committed and now are. Some may never have been committed, and their
   * proposers may have given up. Absent if there are none.
   */
  readonly assumedCommitted?: { readonly from: number; readonly to: number };
}

/**
 * Number of terms that a recovery skips. The lost voters may have reached terms unknown to the survivors, and two
 * entries with the same index and term must never differ. To use up this many terms, they would have had to hold an
 * election every second for a quarter of an hour without any survivor noticing.
 */
export const RECOVERY_TERM_GAP = 1000;

/**
 * Recovers a group that has permanently lost a majority of its voters, from one survivor. All nodes must be stopped.
 * Returns a write that makes the survivor the only member, in a new term, with its whole log committed. Once `write` is
 * durable, start the node as usual. It becomes leader, and the others can be added with ordinary membership changes:
 * survivors with their disks, new nodes under new ids.
 *
 * **This breaks Raft's guarantees.** Entries committed only on the lost voters are lost although they were
 * acknowledged, and uncommitted entries in this log take effect. Choose the survivor with `rankSurvivors`. Never
 * restart the lost voters on their old disks: a majority of them would continue as the old group, with a diverging
 * history.
 *
 * @throws {RaftError} `RAFT_LOG_INVALID` if the log is inconsistent or belongs to a witness; `RAFT_OPTIONS_INVALID`
 */
export function unsafelyRecoverQuorum(options: RecoveryOptions): RecoveryResult {
  if (options.witness === true) return { ok: false, reason: "witness" };
  // Load the log as the node itself would, which validates it and finds the configuration.
  const core = new RaftCore(resolveOptions({ ...options, random: { below: () => 0 } }));
  const { id, configuration, commit } = core;
  const { voters, votersOutgoing, witnesses } = configuration;
  if (witnesses.includes(id)) return { ok: false, reason: "witness" };
  if (!membersOf(configuration).includes(id)) return { ok: false, reason: "notMember" };
  const excludedVoters = sorted(new Set([...voters, ...votersOutgoing])).filter((voter) => voter !== id);
  if (excludedVoters.length === 0 && voters.includes(id)) return { ok: false, reason: "soleVoter" };

  const alone = configurationOf({ voters: [id] });
  invariant(alone !== undefined, "one voter is a configuration");
  const { lastIndex } = core.log;
  const term = core.term + RECOVERY_TERM_GAP;
  const index = lastIndex + 1;
  const report = {
    id,
    previousTerm: core.term,
    term,
    previousConfiguration: configuration,
    previousConfigurationIndex: core.history.latestIndex,
    excludedVoters,
    configurationIndex: index,
    ...(commit < lastIndex ? { assumedCommitted: { from: commit + 1, to: lastIndex } } : {}),
  };
  const address = addressOf(configuration, id);
  const data = encodeConfiguration(address === undefined ? alone : { ...alone, addresses: [{ node: id, address }] });
  const entries = [{ index, term, kind: "configuration" as const, data }];
  return { ok: true, write: { hardState: { term, vote: NO_NODE, commit: index }, entries }, report };
}
