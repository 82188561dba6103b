import { mkdirSync } from "node:fs";
import { AdoptedProducers } from "@chronik/broker";
import { nodeClock } from "@chronik/common";
import {
  type AdoptedLog,
  adoptedLogDirectory,
  completeAdoptedLog,
  type LogIdentity,
  SegmentSurvey,
} from "@chronik/wal";
import { nodeDisk } from "../../adapters/node-disk.ts";
import { segmentName } from "../../commands/storage/segment-names.ts";
import type { CoordinatorFindings } from "./coordinator-logs.ts";
import type { FilePlacer } from "./file-placer.ts";
import type { KafkaSource } from "./kafka-source.ts";
import { type CompletedTransactions, LogImport, type LostTail } from "./log-import.ts";

export interface ImportedLogs {
  readonly logs: readonly AdoptedLog[];
  readonly lost: readonly LostTail[];
  readonly ended: CompletedTransactions;
}

export interface LogsInit {
  readonly dataDir: string;
  readonly placer: FilePlacer;
  readonly acceptLoss: boolean;
  readonly coordinators: CoordinatorFindings;
  readonly onRead: (bytes: number) => void;
}

/**
 * Imports all logs sequentially.
 *
 * @throws ImportRejectedError as {@link LogImport} does.
 */
export async function importLogs({ topics }: KafkaSource, init: LogsInit): Promise<ImportedLogs> {
  const logs: AdoptedLog[] = [];
  const lost: LostTail[] = [];
  const ended = { known: 0, unknown: 0 };
  for (const { name: topic, topicId, partitions } of topics) {
    for (const [partition, { replica }] of partitions.entries()) {
      const identity = { topicId, topic, partition };
      if (replica === null) {
        logs.push(makeEmptyLog(identity, init.dataDir));
        continue;
      }
      const imported = await new LogImport(replica, identity, { ...init, nowMs: nodeClock.nowMs() }).run();
      logs.push(imported.log);
      if (imported.lost !== null) lost.push(imported.lost);
      ended.known += imported.ended.known;
      ended.unknown += imported.ended.unknown;
    }
  }
  return { logs, lost, ended };
}

/** Creates an empty log for a partition that has no replica in any source directory. */
function makeEmptyLog(identity: LogIdentity, directory: string): AdoptedLog {
  const logDir = adoptedLogDirectory(directory, identity);
  mkdirSync(logDir);
  nodeDisk.open(`${logDir}/${segmentName(0)}`, "create").close();
  const segment = new SegmentSurvey({ disk: nodeDisk, directory: logDir }, 0).finish(0);
  const log = { ...identity, logStartOffset: 0, epochs: [], segments: [segment] };
  const state = new AdoptedProducers().snapshot({ logStartOffset: 0, logEndOffset: 0 });
  completeAdoptedLog({ disk: nodeDisk, directory }, log, state);
  return log;
}
