import type { Defer, Disk, Timers } from "@chronik/wal";
import { openRaftLog } from "../controller/raft/raft-log.ts";
import type { MetadataCommand } from "../metadata/command.ts";
import { encodeProposal } from "../metadata/proposal-codec.ts";

/** Small files, because creating them dominates the cost. */
const JOURNAL = { fileBytes: 256 * 1024, firstFileBytes: 16 * 1024, readyFilesMax: 1 };
const FRAME_BYTES_MAX = 64 * 1024;

/** Creates a data directory whose metadata log holds these commands from index 1 on, as if node 1 had proposed them. */
export function storeMetadata(
  at: { readonly disk: Disk; readonly dataDir: string; readonly defer: Defer; readonly timers: Timers },
  { commands, commit }: { readonly commands: readonly MetadataCommand[]; readonly commit: number },
  done: (error: Error | null) => void,
): void {
  const { disk, defer, timers } = at;
  const directory = `${at.dataDir}/raft`;
  const sizes = { journal: JOURNAL, frameBytesMax: FRAME_BYTES_MAX };
  const log = openRaftLog({ disk, directory, defer, timers, onFailure: done, ...sizes });
  const entries = commands.map((command, position) => {
    const requestId = { proposer: 1, incarnation: "life 1", sequence: position + 1 };
    const data = encodeProposal({ requestId, basisIndex: position, command });
    return { index: position + 1, term: 1, kind: "command" as const, data };
  });
  log.append({ entries, hardState: { term: 1, vote: 1, commit } }, (error) => (error ? done(error) : log.close(done)));
}
