/**
 * Shared by the proposal and snapshot codecs: the generated types, and the checks that protobuf does not make. Decoding
 * is strict, because a misread value would be applied on every node: an absent message, a zero id or an unknown field
 * is an error, never a default.
 */

import type { NodeId } from "@chronik/raft-core";
import type { Reader } from "protobufjs";
import type { TopicPartitions } from "./command.ts";
import { FEATURE_LEVEL } from "./feature-level.ts";
import { chronik } from "./generated/metadata.js";
import type { TopicId } from "./image.ts";
import { MetadataError } from "./metadata-error.ts";
import protobuf from "./protobuf.ts";
import { nodeIdOf, raftIdOf } from "./raft-id.ts";

export const wire = chronik.metadata.v1;

const UINT32_MAX = 0xffff_ffff;
const SINT32_MIN = -0x8000_0000;
const SINT32_MAX = 0x7fff_ffff;

/** Decodes and converts bytes from the log. Throws only {@link MetadataError}, whose message names `what`. */
export function decodeStrictly<Message extends { readonly featureLevel: number }, Value>(
  what: string,
  bytes: Uint8Array,
  decode: (reader: Reader) => Message,
  convert: (message: Message) => Value,
): Value {
  const reader = protobuf.Reader.create(bytes);
  reader.discardUnknown = false;
  let message: Message;
  try {
    message = decode(reader);
  } catch (cause) {
    throw new MetadataError("METADATA_CORRUPT", `the ${what} cannot be decoded`, { cause });
  }
  if (message.featureLevel === 0) throw corrupt(`the ${what} has no feature level`);
  if (message.featureLevel > FEATURE_LEVEL) {
    const levels = `needs feature level ${message.featureLevel}, this version of Chronik has ${FEATURE_LEVEL}`;
    throw new MetadataError("METADATA_UNSUPPORTED", `the ${what} ${levels}: start this node with a newer version`);
  }
  if (hasUnknownFields(message)) throw corrupt(`the ${what} has fields that feature level ${FEATURE_LEVEL} lacks`);
  return convert(message);
}

export function corrupt(message: string): MetadataError {
  return new MetadataError("METADATA_CORRUPT", message);
}

function hasUnknownFields(value: unknown): boolean {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return false;
  if (Array.isArray(value)) return value.some(hasUnknownFields);
  if ("$unknowns" in value && value.$unknowns !== undefined) return true;
  return Object.values(value).some(hasUnknownFields);
}

/** Requires a field to be present. */
export function present<T>(value: T | null | undefined, name: string): T {
  if (value === null || value === undefined) throw corrupt(`${name} is missing`);
  return value;
}

export function readInteger(value: number | null | undefined): number {
  const number = value ?? 0;
  if (!Number.isSafeInteger(number)) throw corrupt("an integer beyond 2^53");
  return number;
}

/** Reads a required node id; 0 means no node (see `raft-id.ts`). */
export function readNodeId(value: number | null | undefined): NodeId {
  if (!value) throw corrupt("a node id of 0");
  return nodeIdOf(value);
}

export function writeNodeId(nodeId: NodeId): number {
  return uint32(raftIdOf(nodeId), "node id");
}

export function readName(value: string | null | undefined, name: string): string {
  if (!value) throw corrupt(`${name} is empty`);
  return value;
}

export function readTopicId(value: Uint8Array | null | undefined): TopicId {
  if (value?.length !== 16) throw corrupt("a topic id that is not 16 bytes");
  return value.toHex();
}

export function writeTopicId(topicId: TopicId): Uint8Array {
  if (!/^[0-9a-f]{32}$/.test(topicId)) throw unencodable("topic id", topicId);
  return Uint8Array.fromHex(topicId);
}

export function readTopicPartitions(
  failed: readonly chronik.metadata.v1.TopicPartitions.$Properties[],
): TopicPartitions[] {
  return failed.map(({ topicId, partitions }) => ({ topicId: readTopicId(topicId), partitions: partitions ?? [] }));
}

export function writeTopicPartitions(
  failed: readonly TopicPartitions[],
): chronik.metadata.v1.TopicPartitions.$Properties[] {
  return failed.map(({ topicId, partitions }) => ({
    topicId: writeTopicId(topicId),
    partitions: partitions.map((partition) => uint32(partition, "partition")),
  }));
}

interface LogEnd {
  readonly lastEpoch: number;
  readonly endOffset: number;
}

/** Writes a log end. An empty log has no last epoch. */
export function writeLogEnd({ lastEpoch, endOffset }: LogEnd): { lastEpoch?: number; endOffset: number } {
  const epoch = lastEpoch === -1 ? {} : { lastEpoch: uint32(lastEpoch, "last epoch") };
  return { ...epoch, endOffset: uint64(endOffset, "end offset") };
}

export function readLogEnd(message: {
  readonly lastEpoch?: number | null;
  readonly endOffset?: number | null;
}): LogEnd {
  return { lastEpoch: message.lastEpoch ?? -1, endOffset: readInteger(message.endOffset) };
}

/** Range check for a field that protobuf would otherwise wrap silently. */
export function uint32(value: number, name: string): number {
  if (!Number.isInteger(value) || value < 0 || value > UINT32_MAX) throw unencodable(name, value);
  return value;
}

export function sint32(value: number, name: string): number {
  if (!Number.isInteger(value) || value < SINT32_MIN || value > SINT32_MAX) throw unencodable(name, value);
  return value;
}

export function uint64(value: number, name: string): number {
  if (!Number.isSafeInteger(value) || value < 0) throw unencodable(name, value);
  return value;
}

function unencodable(name: string, value: unknown): MetadataError {
  return new MetadataError("METADATA_UNENCODABLE", `${name} ${String(value)} cannot be encoded`);
}

interface NodeEpoch {
  readonly nodeId: NodeId;
  readonly nodeEpoch: number;
}

/** Writes the two fields that identify one registration of a node. */
export function writeNodeEpoch({ nodeId, nodeEpoch }: NodeEpoch): NodeEpoch {
  return { nodeId: writeNodeId(nodeId), nodeEpoch: uint64(nodeEpoch, "node epoch") };
}

export function readNodeEpoch({ nodeId, nodeEpoch }: chronik.metadata.v1.FenceNode.$Properties): NodeEpoch {
  return { nodeId: readNodeId(nodeId), nodeEpoch: readInteger(nodeEpoch) };
}
