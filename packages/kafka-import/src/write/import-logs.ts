import { mkdirSync } from "node:fs";
import { AdoptedProducers } from "@chronik/broker/recovery";
import type { LogIdentity } from "@chronik/wal";
import {
  type AdoptedLog,
  adoptedLogDirectory,
  completeAdoptedLog,
  SegmentSurvey,
  segmentFileName,
} from "@chronik/wal/internal";
import { DIRECTORY_MODE } from "@chronik/wal/internal/node";
import { nodeDisk } from "@chronik/wal/node";
import type { KafkaSource } from "../source/kafka-source.ts";
import { type CompletedTransactions, LogImport, type LogImportInit, type LostTail } from "./log-import.ts";

export interface ImportedLogs {
  readonly logs: readonly AdoptedLog[];
  readonly lost: readonly LostTail[];
  readonly ended: CompletedTransactions;
}

/**
 * Imports all logs sequentially.
 *
 * @throws ImportRejectedError as {@link LogImport} does.
 */
export async function importLogs({ topics }: KafkaSource, init: LogImportInit): Promise<ImportedLogs> {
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
      const imported = await new LogImport(replica, identity, init).run();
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
  mkdirSync(logDir, DIRECTORY_MODE);
  nodeDisk.open(`${logDir}/${segmentFileName(0, "log")}`, "create").close();
  const segment = new SegmentSurvey({ disk: nodeDisk, directory: logDir }, 0).finish(0);
  const log = { ...identity, logStartOffset: 0, epochs: [], segments: [segment] };
  const state = new AdoptedProducers().snapshot({ logStartOffset: 0, logEndOffset: 0 });
  completeAdoptedLog({ disk: nodeDisk, directory }, log, state);
  return log;
}
