/** The encoded form of everything in `samples.ts`, in hexadecimal unless stated otherwise. */
import { gzipSync } from "node:zlib";
import { applyCommand } from "../../../broker/src/metadata/apply/apply-command.ts";
import type { MetadataCommand } from "../../../broker/src/metadata/command.ts";
import { EMPTY_IMAGE, type MetadataImage } from "../../../broker/src/metadata/image.ts";
import { encodeProposal, type Proposal } from "../../../broker/src/metadata/proposal-codec.ts";
import { encodeSnapshot } from "../../../broker/src/metadata/snapshot-codec.ts";
import type { Frame } from "../../../transport-tcp/src/frame.ts";
import { gather } from "../../../transport-tcp/src/gather.ts";
import { encodeHello, type Hello } from "../../../transport-tcp/src/handshake.ts";
import { encodeRaftMessage } from "../../../transport-tcp/src/raft-codec.ts";
import { encodeReplicationMessage } from "../../../transport-tcp/src/replication-codec.ts";
import { sampleDirectory } from "../../src/storage/bitflip-sample.ts";
import { COMMANDS, HELLO, RAFT_MESSAGES, REPLICATION_MESSAGES } from "./samples.ts";

/** The writes to the recorded data directory. They use only features that every release can read. */
export const WRITTEN = { rounds: 20, largeBytes: 20, paddingBytes: 490, inPlaceBytesMin: Number.POSITIVE_INFINITY };

export interface RecordedFormats {
  readonly proposals: readonly string[];
  readonly snapshot: string;
  readonly hello: string;
  readonly raftFrames: readonly string[];
  readonly replicationFrames: readonly string[];
  /** By path, compressed with gzip, in Base64. */
  readonly files: Readonly<Record<string, string>>;
}

export function encodeSamples(): Omit<RecordedFormats, "files"> {
  return {
    proposals: COMMANDS.map((command, at) => hex(encodeProposal(proposalOf(command, at)))),
    snapshot: hex(encodeSnapshot({ image: sampleImage(), appliedRequests: APPLIED })),
    hello: frame(encodeHello(HELLO as Hello)),
    raftFrames: RAFT_MESSAGES.map((message) => frame(encodeRaftMessage(message))),
    replicationFrames: REPLICATION_MESSAGES.map((message) => frame(encodeReplicationMessage(message))),
  };
}

/** Returns the files of a killed node: its journals, checkpoint and logs. */
export function recordFiles(): RecordedFormats["files"] {
  const files = [...sampleDirectory(WRITTEN).disk.files()];
  return Object.fromEntries(files.map(([path, bytes]) => [path, gzipSync(bytes).toString("base64")]));
}

export function proposalOf(command: MetadataCommand, at: number): Proposal {
  return { requestId: { proposer: 1, incarnation: "life", sequence: at }, basisIndex: at, command };
}

const APPLIED = [{ requestId: { proposer: 1, incarnation: "life", sequence: 9 }, index: 10 }];

/** Applies all sample commands, including those that are rejected. */
export function sampleImage(): MetadataImage {
  const rules = { validateTopicConfigs: () => null, topicConfigListDefault: () => undefined };
  return COMMANDS.reduce<MetadataImage>(
    (image, command) => applyCommand(image, command, image.appliedIndex + 1, rules).image,
    EMPTY_IMAGE,
  );
}

function frame(frame: Frame): string {
  return hex(Buffer.concat(gather([frame])));
}

function hex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("hex");
}
