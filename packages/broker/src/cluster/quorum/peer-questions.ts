/**
 * What nodes ask each other without being peers, as bytes: one that says which question it is, and the question.
 *
 * - `introduction`: a node that is to join, or was moved, says where it is, and hears where the others are. Whoever leads then knows where to
 *   send the metadata log. A founder with an empty log asks so, too, what there is already (see `founding.ts`).
 * - `quorum`: how far each member is. Only the leader knows.
 * - `clock`: what the wall clock of the machine says.
 * - `producer`: what a producer had written to the deleted topic whose name another one has now. Whoever had a replica knows.
 *
 * `markers` and `partitions` are the questions of transactions; see `coordinator/delivery/transaction-questions.ts`. `highWatermarks` is that of monitoring; see
 * `node/telemetry/high-watermark-questions.ts`.
 *
 * Who does not know a question does not answer.
 */

import { array, bool, Codec, int16, int32, int64, ProtocolError, string, uint16, uuid } from "@chronik/kafka-protocol";
import type { LogEnd, NodeId } from "@chronik/raft-core";
import type { Address } from "../../ports.ts";
import type { NextSequence, ProducerAnswers, ProducerOfTopic } from "./ports.ts";
import type { QuorumState } from "./quorum-state.ts";

export interface Introduction {
  readonly kind: "introduction";
  readonly nodeId: NodeId;
  readonly directoryId: string;
  /** Where other nodes reach it. */
  readonly address: Address;
  /** Its log is empty, and it is one of those that are to found the cluster: it wants to know of one that there is. */
  readonly founds: boolean;
  /** Of the cluster that it belongs to (`other-cluster.ts`); 0 for none. */
  readonly birth: number;
  /** As in the handshake of its connections; see `Speaker`. */
  readonly incarnation: number;
  readonly directoryStarts: number;
}

/**
 * What a node knows of the cluster that another one is to found:
 *
 * - `nothing`: it has no cluster either
 * - `open`: there is one, so young that the other's data folder is not known yet: its seat is still open
 * - `closed`: there is one in which the other had another data folder, or has no seat
 */
export type Knowledge = "nothing" | "open" | "closed";

export type PeerQuestion =
  | Introduction
  | { readonly kind: "quorum" }
  | { readonly kind: "clock" }
  | ({ readonly kind: "producer" } & ProducerOfTopic);

/**
 * Why a node cannot be a part of the cluster, now:
 *
 * - `removed`: it was, and left for good; it needs an empty data folder to come back
 * - `taken`: another process with its node id is running
 * - `upgrade`: some node runs a version that knows nothing of joining
 * - `apart`: it belongs to another cluster, that was founded under the same id
 * - `outdated`: its data folder is an older copy of the one that the cluster knows
 */
export type Refusal = "removed" | "taken" | "upgrade" | "apart" | "outdated";

/** How far somebody is in the metadata quorum: its term, and the last entry of its log. */
export interface RaftEnd extends LogEnd {
  readonly term: number;
}

export interface IntroductionAnswer {
  readonly refusal: Refusal | null;
  /** Who answers. */
  readonly nodeId: NodeId;
  /** Where the nodes of the cluster are, the one that answers included. */
  readonly nodes: ReadonlyMap<NodeId, Address>;
  /** Null where it was not asked, or is of a version before the question. */
  readonly knowledge: Knowledge | null;
  /** Zeros where it is of a version that does not say it. */
  readonly raft: RaftEnd;
}

const REFUSALS: readonly Refusal[] = ["removed", "taken", "upgrade", "apart", "outdated"];
const KNOWLEDGE: readonly Knowledge[] = ["nothing", "open", "closed"];
const VERSION = 0;
const ONLY = { versions: "0", flexible: "0+" } as const;
/** Versions that know of no node 0 would fail over its introduction, so it is a question that they do not know. */
export const KINDS = {
  introduction: 1,
  quorum: 2,
  clock: 3,
  producer: 4,
  introductionOfNode0: 5,
  markers: 6,
  partitions: 7,
  highWatermarks: 8,
  transactionOutcomes: 9,
} as const;

/** Its kind, one of {@link KINDS}, comes first. */
export function asQuestion(kind: number, body: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(1 + body.byteLength);
  bytes[0] = kind;
  bytes.set(body, 1);
  return bytes;
}

const address = { nodeId: int32(), host: string(), port: uint16() } as const;

/** Tagged are the fields that came later: who does not know them passes them over. */
const introduction = new Codec({
  name: "Introduction",
  ...ONLY,
  fields: {
    ...address,
    directoryId: string(),
    founds: bool({ tag: 0 }),
    birth: int64({ tag: 1 }),
    incarnation: int64({ tag: 2 }),
    directoryStarts: int64({ tag: 3 }),
  },
});

const introductionAnswer = new Codec({
  name: "IntroductionAnswer",
  ...ONLY,
  fields: {
    refusal: string({ nullable: true }),
    nodeId: int32(),
    nodes: array({ of: address }),
    knowledge: string({ nullable: true, default: null, tag: 0 }),
    term: int64({ tag: 1 }),
    lastTerm: int64({ tag: 2 }),
    lastIndex: int64({ tag: 3 }),
  },
});

const quorumAnswer = new Codec({
  name: "QuorumAnswer",
  ...ONLY,
  fields: {
    leader: int32(),
    term: int64(),
    highWatermark: int64(),
    members: array({ of: { nodeId: int32(), logEndOffset: int64(), lastHeardMs: int64(), lastCaughtUpMs: int64() } }),
  },
});

const clockAnswer = new Codec({ name: "ClockAnswer", ...ONLY, fields: { wallMs: int64() } });

const producer = new Codec({
  name: "Producer",
  ...ONLY,
  fields: { topicId: uuid(), topic: string(), partition: int32(), producerId: int64() },
});

const producerAnswer = new Codec({
  name: "ProducerAnswer",
  ...ONLY,
  fields: { isReady: bool(), producerEpoch: int16(), nextSequence: int32() },
});

export function encodePeerQuestion(question: PeerQuestion): Uint8Array {
  if (question.kind === "quorum" || question.kind === "clock") return Uint8Array.of(KINDS[question.kind]);
  if (question.kind === "producer") return Uint8Array.from([KINDS.producer, ...producer.encode(question, VERSION)]);
  const { address, kind: _, ...said } = question;
  const body = introduction.encode({ ...said, ...address }, VERSION);
  return Uint8Array.from([said.nodeId === 0 ? KINDS.introductionOfNode0 : KINDS.introduction, ...body]);
}

/** Undefined where this version does not know the question. @throws ProtocolError where the bytes are none. */
export function decodePeerQuestion(bytes: Uint8Array): PeerQuestion | undefined {
  if (bytes[0] === KINDS.quorum) return { kind: "quorum" };
  if (bytes[0] === KINDS.clock) return { kind: "clock" };
  if (bytes[0] === KINDS.producer) return { kind: "producer", ...producer.decode(bytes, VERSION, 1) };
  if (bytes[0] !== KINDS.introduction && bytes[0] !== KINDS.introductionOfNode0) return undefined;
  const { host, port, ...said } = introduction.decode(bytes, VERSION, 1);
  return { kind: "introduction", ...said, address: { host, port } };
}

export function encodeIntroductionAnswer({ nodes, raft, ...said }: IntroductionAnswer): Uint8Array {
  return introductionAnswer.encode(
    { ...said, ...raft, nodes: Array.from(nodes, ([nodeId, { host, port }]) => ({ nodeId, host, port })) },
    VERSION,
  );
}

/** @throws ProtocolError */
export function decodeIntroductionAnswer(bytes: Uint8Array): IntroductionAnswer {
  const answer = introductionAnswer.decode(bytes, VERSION);
  const { refusal: said, nodeId, nodes, knowledge: known, term, lastTerm, lastIndex } = answer;
  const refusal = REFUSALS.find((known) => known === said) ?? null;
  if (refusal !== said) throw new ProtocolError("UNSUPPORTED_VERSION", `refused because of "${said}"`);
  const knowledge = KNOWLEDGE.find((each) => each === known) ?? null;
  return {
    refusal,
    nodeId,
    nodes: new Map(nodes.map(({ nodeId, host, port }) => [nodeId, { host, port }])),
    knowledge,
    raft: { term, lastTerm, lastIndex },
  };
}

export function encodeQuorumAnswer(state: QuorumState): Uint8Array {
  return quorumAnswer.encode(state, VERSION);
}

/** @throws ProtocolError */
export function decodeQuorumAnswer(bytes: Uint8Array): QuorumState {
  return quorumAnswer.decode(bytes, VERSION);
}

/** @param wallMs Milliseconds since the Unix epoch. */
export function encodeClockAnswer(wallMs: number): Uint8Array {
  return clockAnswer.encode({ wallMs }, VERSION);
}

/** Null where the bytes are no such answer. */
export function decodeClockAnswer(bytes: Uint8Array): number | null {
  try {
    return clockAnswer.decode(bytes, VERSION).wallMs;
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}

/** `next` as {@link ProducerAnswers.answer} says it. */
export function encodeProducerAnswer(next: NextSequence | null | undefined): Uint8Array {
  const { producerEpoch, nextSequence } = next ?? { producerEpoch: -1, nextSequence: -1 };
  return producerAnswer.encode({ isReady: next !== undefined, producerEpoch, nextSequence }, VERSION);
}

/** @throws ProtocolError */
export function decodeProducerAnswer(bytes: Uint8Array): NextSequence | null | undefined {
  const { isReady, producerEpoch, nextSequence } = producerAnswer.decode(bytes, VERSION);
  if (!isReady) return undefined;
  return producerEpoch < 0 ? null : { producerEpoch, nextSequence };
}
