/**
 * What a node replicates besides the application's state. It precedes that state in a snapshot, as a header, the recent
 * requests, and the tables of the old ones.
 */
import { RaftNodeError } from "./errors.ts";
import type { Metadata } from "./members.ts";
import { summaryOf } from "./requests/earlier-outcome.ts";
import { OldRequests, type OldRequestsHeader } from "./requests/old-requests.ts";
import { type KeptRequest, RecentRequests } from "./requests/recent-requests.ts";
import { type Session, Sessions } from "./sessions.ts";
import { type Encoded, encodeValue } from "./values.ts";

/** The newest format of a header. Release 0.1 reads only format 1, which has none of the optional members. */
const FORMAT = 2;

export interface SnapshotHeader {
  /** The format. */
  readonly version: number;
  readonly commands: number;
  readonly intervals: number;
  readonly sessions: readonly Session[];
  /** Number of recent requests. */
  readonly requests: number;
  readonly level?: 1 | 2;
  /** The versions of the state machine. That of the records is never the lower one. */
  readonly machine?: { readonly inEffect: number; readonly ofRecords: number };
  readonly oldRequests?: OldRequestsHeader;
  readonly metadata?: readonly (readonly [number, Metadata])[];
  /** Set if the node that wrote the snapshot differed from the others. */
  readonly divergence?: string | null;
}

/** The node's own records of a snapshot. They do not change. */
export interface GroupCapture {
  readonly header: Encoded;
  readonly records: readonly unknown[];
}

export class GroupState {
  /** The index of the last command. */
  commands = 0;
  /** The log's total growth, in snapshot intervals. */
  intervals = 0;
  /**
   * A group that release 0.1 created has level 1 until all its members run a later one. Only level 2 has control
   * entries, old requests and read replicas.
   */
  level: 1 | 2 = 2;
  /** The state machine's version in effect. */
  version: number;
  sessions = new Sessions();
  readonly recentRequests = new RecentRequests();
  oldRequests = new OldRequests();
  /** By storage id. */
  metadata = new Map<number, Metadata>();

  constructor(version: number) {
    this.version = version;
  }

  /** Reads the records that follow a header. */
  static async read(header: SnapshotHeader, records: AsyncIterator<unknown>): Promise<GroupState> {
    const state = new GroupState(header.machine?.inEffect ?? 1);
    state.commands = header.commands;
    state.intervals = header.intervals;
    state.level = header.level ?? 1;
    state.sessions = new Sessions(header.sessions);
    state.metadata = new Map(header.metadata);
    for (let left = header.requests; left > 0; left--) {
      state.recentRequests.add((await records.next()).value as KeptRequest);
    }
    if (header.oldRequests !== undefined) state.oldRequests = await OldRequests.read(header.oldRequests, records);
    return state;
  }

  remember(request: KeptRequest): void {
    const oldest = this.recentRequests.add(request);
    if (oldest !== undefined && this.level === 2) this.oldRequests.add(oldest[0], summaryOf(oldest));
  }

  /** @param ofRecords The version of the state machine's records. */
  capture(ofRecords: number, divergence: string | null): GroupCapture {
    const { commands, intervals, level } = this;
    const requests = this.recentRequests.all();
    const { header: oldRequests, tables } = this.oldRequests.capture();
    const first = { version: 1, commands, intervals, sessions: this.sessions.all(), requests: requests.length };
    const machine = { inEffect: this.version, ofRecords };
    const later = { version: FORMAT, level, machine, oldRequests, metadata: [...this.metadata], divergence };
    const header: SnapshotHeader = level === 1 && ofRecords === 1 ? first : { ...first, ...later };
    return { header: encodeValue(header, "a session"), records: [...requests, ...tables] };
  }
}

/** @throws RaftNodeError if a later release wrote the header. */
export function checkHeader(record: unknown): SnapshotHeader {
  const header = record as SnapshotHeader;
  if (header.version === 1 || header.version === FORMAT) return header;
  throw new RaftNodeError("storageFailed", `a snapshot has format ${header.version}; upgrade @chronik/raft-node`);
}
