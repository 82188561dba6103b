import type { NodeId } from "@chronik/raft-core";
import type { MetadataCommand } from "./command.ts";
import { definitionOf, levelOf } from "./command-table.ts";
import type { chronik } from "./generated/metadata.js";
import { MetadataError } from "./metadata-error.ts";
import {
  corrupt,
  decodeStrictly,
  present,
  readInteger,
  readName,
  readNodeId,
  uint64,
  wire,
  writeNodeId,
} from "./wire.ts";

/** Identifies a proposal across resends. Unique across all nodes and incarnations. */
export interface RequestId {
  readonly proposer: NodeId;
  readonly incarnation: string;
  /** Unique within the incarnation. */
  readonly sequence: number;
}

/** What a `command` entry of the Raft log holds. */
export interface Proposal {
  readonly requestId: RequestId;
  /** Index of the last entry that the proposer had applied when it first sent this. */
  readonly basisIndex: number;
  readonly command: MetadataCommand;
}

/** The largest encoded proposal. A topic of 10,000 partitions takes a tenth of it. */
export const PROPOSAL_BYTES_MAX = 1_048_576;

/**
 * Throws {@link MetadataError} `METADATA_UNENCODABLE` for anything that {@link decodeProposal} would reject: an
 * undecodable entry stops every node, so it must never enter the log.
 *
 * @param featureLevel The lowest level at which a release may read the entry.
 */
export function encodeProposal(proposal: Proposal, featureLevel: number = levelOf(proposal.command)): Uint8Array {
  const bytes = encode(proposal, featureLevel);
  if (bytes.length > PROPOSAL_BYTES_MAX) {
    const message =
      `the change (${proposal.command.kind}) takes ${bytes.length} bytes, but the maximum is ${PROPOSAL_BYTES_MAX}; ` +
      "split the request";
    throw new MetadataError("METADATA_UNENCODABLE", message);
  }
  try {
    decodeProposal(bytes);
  } catch (cause) {
    throw new MetadataError("METADATA_UNENCODABLE", `this ${proposal.command.kind} could not be decoded`, { cause });
  }
  return bytes;
}

function encode({ requestId, basisIndex, command }: Proposal, featureLevel: number): Uint8Array {
  return wire.Proposal.encode({
    featureLevel,
    proposer: writeNodeId(requestId.proposer),
    incarnation: requestId.incarnation,
    sequence: uint64(requestId.sequence, "sequence"),
    basisIndex: uint64(basisIndex, "basis index"),
    [command.kind]: definitionOf(command.kind).write(command),
  }).finish();
}

/**
 * Throws {@link MetadataError}: `METADATA_UNSUPPORTED` if a newer Chronik wrote the proposal, and `METADATA_CORRUPT`
 * for any other invalid input.
 */
export function decodeProposal(bytes: Uint8Array): Proposal {
  return decodeStrictly(
    "proposal",
    bytes,
    (reader) => wire.Proposal.decode(reader),
    (message) => ({
      requestId: {
        proposer: readNodeId(message.proposer),
        incarnation: readName(message.incarnation, "the incarnation of the proposer"),
        sequence: readInteger(message.sequence),
      },
      basisIndex: readInteger(message.basisIndex),
      command: readCommand(message),
    }),
  );
}

function readCommand(message: chronik.metadata.v1.Proposal.$Properties): MetadataCommand {
  const kind = message.command;
  if (kind === undefined) throw corrupt("a proposal without a command");
  return definitionOf(kind).read(present(message[kind], kind));
}
