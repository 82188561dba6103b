import { type Configuration, decodeConfiguration, encodeConfiguration, NO_MEMBERS } from "./configuration.ts";
import type { ConfigurationHistory } from "./configuration-history.ts";
import { type Entry, NO_DATA } from "./entry.ts";
import { RaftError } from "./error.ts";

/*
 * Until a log has a configuration entry or a snapshot, the membership comes from the options. If an operator edited
 * them, the nodes could form a majority that lacks committed entries, and overwrite those. Leaders therefore record the
 * initial members in their no-op entries, and a node that restarts uses that record. A separate entry would shift the
 * indexes, and would make the first membership change wait. Earlier versions ignore the data of a no-op entry.
 */

/** Returns the data of a new leader's no-op entry. */
export function noopData(history: ConfigurationHistory): Uint8Array {
  return history.latestIndex === 0 ? encodeConfiguration(history.latest) : NO_DATA;
}

/** Returns the initial members that an entry records, if any. */
export function recordedMembers({ kind, data }: Entry): Configuration | undefined {
  return kind === "noop" ? decodeConfiguration(data) : undefined;
}

/**
 * Sets the initial members to the recorded ones, or to the given ones if the log records none. A node that joins a
 * group keeps waiting for the configuration that adds it.
 *
 * @throws {RaftError} `RAFT_OPTIONS_INVALID` if voters were added that are a majority. Using the record would not be
 *   enough: those nodes have empty logs, so they would start a second group with the same terms and indexes.
 */
export function beginHistory(
  history: ConfigurationHistory,
  given: Configuration,
  recorded: Configuration | undefined,
): void {
  const initial = given === NO_MEMBERS ? given : (recorded ?? given);
  const added = given.voters.filter((voter) => !initial.voters.includes(voter));
  if (history.latestIndex === 0 && added.length > given.voters.length / 2) {
    throw new RaftError(
      "RAFT_OPTIONS_INVALID",
      `voters is [${given.voters}], but this log belongs to a group that began with [${initial.voters}]; restore the ` +
        "option, and add each node with changeMembership, after starting it with an empty log and no voters",
    );
  }
  history.begin(initial);
}
