import type { PlantedBug } from "@chronik/testkit/proofs";

/**
 * One row per way to lose, double or make up what was written when a crash comes. `wal:crash` must find each of them from some
 * seed, or it proves nothing about the code without it.
 */
export const CRASH_BUGS: readonly PlantedBug[] = [
  {
    name: "what was appended is acknowledged before it is on disk",
    package: "wal",
    find: "return file.datasync((error) => this.#synced(error, position));",
    replace: "return this.#init.defer(() => this.#synced(null, position));",
  },
  {
    name: "what a disk that copies on write had no room for is acknowledged",
    package: "wal",
    find: "      if (lacksRoom(error)) this.#postpone(position);",
    replace: "      if (lacksRoom(error)) this.#init.defer(() => this.#synced(null, position));",
  },
  {
    name: "a torn group at the end of the journal is taken for whole",
    package: "wal",
    find: "    if (crc32c(group.subarray(at + FRAME_CHECKED_FROM, end), seed) !== frame.checksum) return false;",
    replace: "",
  },
  {
    name: "a new journal file is written to before its name is on disk",
    package: "wal",
    find: "      syncFolder(this.#init, this.#folder, (syncError) => {\n        if (syncError === null) this.#scarce = false;\n        this.#made(syncError, [made]);\n      });",
    replace: "      this.#init.defer(() => this.#made(null, [made]));",
  },
  {
    name: "a recycled journal file is written to before its new name is on disk",
    package: "wal",
    find: "    syncFolder(this.#init, this.#folder, (error) => this.#made(error, recycled));",
    replace: "    this.#init.defer(() => this.#made(null, recycled));",
  },
  {
    name: "files of the journal are used again before it is on disk that they were released",
    package: "wal",
    find: "    const payload = new Uint8Array(8);\n",
    replace: "    this.#files.release(sequence);\n    const payload = new Uint8Array(8);\n",
  },
  {
    name: "what a recycled file held in its earlier life is believed",
    package: "wal",
    find: "      if (!header || !this.#continues(header)) return position;",
    replace: "      if (!header) return position;",
    also: [
      {
        find: "header.fileNumber === fileNumber && header.frameCount > 0",
        replace: "header.frameCount > 0 && fileNumber > 0",
      },
    ],
  },
  {
    name: "after a kill the last group counts as durable, though only the page cache has it",
    package: "wal",
    find: "    this.#files.activeFile.datasyncNow();\n    if (this.#files.roomBytes",
    replace: "    if (this.#files.roomBytes",
  },
  {
    name: "a checkpoint does not wait for the segments to be on disk (KAFKA-9892)",
    package: "wal",
    find: "          if (file.dirty) file.datasync(ended(step));\n          else step();",
    replace: "          void file;\n          step();",
  },
  {
    name: "a checkpoint holds what the journal could still lose",
    package: "wal",
    find:
      "      journal.flushed((error) => {\n        if (error) return done(error);\n" +
      "        // What waited for a truncation to become durable happens now, or has its turn to come still.\n" +
      "        afterPaced(() =>\n          this.#note(entries, () =>\n            journal.flushed((lateError) => {",
    replace:
      "      ((work: Done) => work(null))((error) => {\n        if (error) return done(error);\n" +
      "        ((work: () => void) => work())(() =>\n          this.#note(entries, () =>\n" +
      "            ((work: Done) => work(null))((lateError) => {",
  },
  {
    name: "the journal names batches whose segment is not on disk",
    package: "wal",
    find: "    for (const file of files) file.datasync(ended);",
    replace: "    for (const _ of files) ended(null);",
  },
  {
    name: "the journal names batches in a segment whose own name is not on disk",
    package: "wal",
    find: "    this.#syncNames(store, ended);",
    replace: "    ended(null);",
  },
  {
    name: "recovery cuts segments before copies of what only they have are on disk",
    package: "wal",
    find: "        file.datasyncNow();\n      } finally {\n        file.close();\n      }\n    }\n  }\n\n  #partOf",
    replace: "      } finally {\n        file.close();\n      }\n    }\n  }\n\n  #partOf",
  },
  {
    name: "recovery relies on copies whose names are not on disk",
    package: "wal",
    find: ", folder]) disk.syncFolderNow(each);\n    if (isWhole)",
    replace: ", folder]) void each;\n    if (isWhole)",
  },
  {
    name: "a checkpoint is renamed into place before its bytes are on disk (KAFKA-16541)",
    package: "wal",
    file: "checkpoint/replace-file.ts",
    find: "    file.datasync(end);",
    replace: "    end(null);",
  },
  {
    name: "the journal is released before the name of the new checkpoint is on disk",
    package: "wal",
    find: "      syncFolder(this.#init, folder, (syncError) => {\n        if (syncError) return done(syncError);\n        this.#prepareNext(bytes.length);\n        done(null);\n      });",
    replace: "      this.#prepareNext(bytes.length);\n      done(null);",
  },
  {
    name: "the journal is released beyond what a log that waits still needs",
    package: "wal",
    find: "      replayFrom = Math.min(replayFrom, fresh?.sequence ?? record.neededFrom);",
    replace: "",
  },
  {
    name: "a checkpoint names a log whose folder's own name is not on disk",
    package: "wal",
    find: "    syncFolder(this.#init, folder, (error) => {\n      if (error) return done(error);\n      runSlices(",
    replace:
      "    const skip = (work: Done) => work(null);\n    skip((error) => {\n      if (error) return done(error);\n      runSlices(",
  },
  {
    name: "a checkpoint names segments whose names are not on disk",
    package: "wal",
    find: "    if (!store?.folderDirty) return done(null);",
    replace: "    if (store !== undefined) return done(null);",
  },
  {
    name: "what destroys happens to the files before the journal has it on disk",
    package: "wal",
    find: "        if (!effect.durable) return;",
    replace: "",
  },
  {
    name: "a truncation does not survive a restart",
    package: "wal",
    find: "    this.store?.truncateTo(offset);",
    replace: "",
  },
  {
    name: "recovery believes a segment beyond where a later truncation cut it",
    package: "wal",
    find: "      plan.stableOffset = Math.min(plan.stableOffset, offset);",
    replace: "",
  },
  {
    name: "recovery applies a frame twice",
    package: "wal",
    find: "    target.append(frames, payload);",
    replace: "    target.append(frames, payload);\n    target.append(frames, payload);",
  },
  {
    name: "recovery repeats what came before a reset",
    package: "wal",
    find: "  plan.applyFrom = sequence;",
    replace: "",
  },
  {
    name: "recovery forgets that the start of a log has moved",
    package: "wal",
    find: "      plan.logStartOffset = Math.max(plan.logStartOffset, readOffsetPayload(frame.payload));",
    replace: "",
  },
  {
    name: "segments are replaced before the journal has it on disk",
    package: "wal",
    find: "    this.#log.journal(FRAME_REPLACE, replacePayload(replacement), (error) => {",
    replace:
      "    this.#replace(replacement);\n    this.#log.journal(FRAME_REPLACE, replacePayload(replacement), (error) => {",
    also: [{ find: "      done(error ?? this.#replace(replacement));", replace: "      done(error);" }],
  },
  {
    name: "segments replace others before their bytes are on disk",
    package: "wal",
    find: "      if (!file.dirty || problem !== null) return next();",
    replace: "      if (file !== undefined) return next();",
  },
  {
    name: "segments replace others before their names are on disk",
    package: "wal",
    find: "        context.disk.syncFolder(folder, (error) => (error === null ? this.#journalIt(done, fail) : fail(error)));",
    replace: "        void folder;\n        this.#journalIt(done, fail);",
  },
  {
    name: "segments are replaced that no checkpoint covers",
    package: "wal",
    file: "log/checkpoint-coverage.ts",
    find: "    return this.#endOffset;",
    replace: "    return Number.POSITIVE_INFINITY;",
  },
  {
    name: "recovery does not finish a replacement of segments",
    package: "wal",
    file: "recovery/recovering-log.ts",
    find: "          finishReplacement(this.#home, replacement);",
    replace: "          void [finishReplacement, replacement];",
  },
  {
    name: "a deleted log is there again after a crash",
    package: "wal",
    find: "      this.logs.delete(frame.stream);\n      this.deleted",
    replace: "      this.deleted",
  },
  {
    name: "leader epochs that came after the checkpoint are forgotten",
    package: "wal",
    file: "recovery/recovering-log.ts",
    find: "    for (const frame of frames) this.#epochs.assign(frame.leaderEpoch, frame.baseOffset);",
    replace: "",
  },
  {
    name: "what Raft wrote counts when its first piece is on disk",
    package: "wal",
    find: "          last ? done : () => undefined,",
    replace: "          number === 0 ? done : () => undefined,",
  },
  {
    name: "what comes before a snapshot of Raft is given up before the snapshot is on disk",
    package: "wal",
    find: "    const first = this.#write(FRAME.checkpoint,",
    replace:
      "    this.#journal.release(this.#journal.durableSequence + 1, () => undefined);\n    const first = this.#write(FRAME.checkpoint,",
  },
  {
    name: "the term and vote are not in what replaces the log of Raft",
    package: "wal",
    find: "    mirror.write({ compaction: { snapshot }, entries, hardState });",
    replace: "    mirror.write({ compaction: { snapshot }, entries });\n    void hardState;",
  },
];
