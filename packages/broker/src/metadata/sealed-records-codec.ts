/**
 * Converts sealed records to and from their messages. This is a separate module because the published type declarations
 * must not reach the generated code, which is not shipped with them.
 */
import type { SealRecords } from "./command.ts";
import type { chronik } from "./generated/metadata.js";
import type { SealedRecords } from "./image.ts";
import { readInteger, readTopicId, sint32, uint32, uint64, writeTopicId } from "./wire.ts";

export function writeSealed(sealed: SealedRecords): chronik.metadata.v1.SealedRecords.$Properties {
  return {
    version: uint64(sealed.version, "version"),
    endOffset: uint64(sealed.endOffset, "end offset"),
    lastEpoch: sint32(sealed.lastEpoch, "leader epoch"),
    index: sealed.index,
  };
}

export function readSealed(message: chronik.metadata.v1.SealedRecords.$Properties): SealedRecords {
  const { version, endOffset, lastEpoch, index } = message;
  return {
    version: readInteger(version),
    endOffset: readInteger(endOffset),
    lastEpoch: lastEpoch ?? 0,
    index: index ?? "",
  };
}

export function writeSealRecords(command: SealRecords): chronik.metadata.v1.SealRecords.$Properties {
  const { tieredStartOffset, gapOffset } = command;
  return {
    topicId: writeTopicId(command.topicId),
    partition: uint32(command.partition, "partition"),
    leaderEpoch: uint32(command.leaderEpoch, "leader epoch"),
    previousVersion: uint64(command.previousVersion, "version"),
    sealed: writeSealed(command.sealed),
    ...(tieredStartOffset !== undefined && { tieredStartOffset: uint64(tieredStartOffset, "start offset") }),
    ...(gapOffset !== undefined && { gapOffset: uint64(gapOffset, "offset") }),
  };
}

export function readSealRecords(message: chronik.metadata.v1.SealRecords.$Properties): SealRecords {
  return {
    kind: "sealRecords",
    topicId: readTopicId(message.topicId),
    partition: message.partition ?? 0,
    leaderEpoch: message.leaderEpoch ?? 0,
    previousVersion: readInteger(message.previousVersion),
    sealed: readSealed(message.sealed ?? {}),
    ...(typeof message.tieredStartOffset === "number" && { tieredStartOffset: readInteger(message.tieredStartOffset) }),
    ...(typeof message.gapOffset === "number" && { gapOffset: readInteger(message.gapOffset) }),
  };
}
