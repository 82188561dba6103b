/**
 * The operations of `chronik mirror`. Only the controller serves them, and all are idempotent.
 *
 * NOT_CONTROLLER and REQUEST_TIMED_OUT are worth a retry. BROKER_NOT_AVAILABLE means that the source could not be read,
 * and INVALID_REQUEST that the request cannot succeed. The message gives the reason.
 */
import { array, bool, int8, int16, int32, int64, string, struct } from "../schema/field.ts";
import { defineOperation } from "./operation.ts";

/** What a mirror copies besides topics. Each can be skipped. */
export const MIRROR_PARTS = ["acls", "quotas", "groups", "schemas"] as const;

export type MirrorPart = (typeof MIRROR_PARTS)[number];

const outcome = {
  throttleTimeMs: int32(),
  errorCode: int16(),
  errorMessage: string({ nullable: true, default: null }),
} as const;

const settings = {
  sourceClusterId: string(),
  /** The names of the topics to copy, in which `*` matches any text. */
  topics: array({ of: string() }),
  excludedTopics: array({ of: string() }),
  /** Members of {@link MIRROR_PARTS}. */
  skippedParts: array({ of: string() }),
  /** The limit for each node; 0 for none. */
  bytesPerSecond: int64(),
  /** Whether this cluster's own retention applies, instead of the source's deletions. */
  keepsRecords: bool(),
} as const;

const lag = {
  /** The offsets that the source had at the last contact and this cluster lacks; −1 if that is unknown. */
  lagOffsets: int64({ default: -1 }),
  /** This cluster has everything that the source had this long ago; −1 if that is unknown, as during the first copy. */
  lagMs: int64({ default: -1 }),
} as const;

/** See `lag`. */
export interface MirrorLag {
  readonly lagOffsets: number;
  readonly lagMs: number;
}

/** Returns the lag of several partitions or topics together. It is unknown if that of one of them is. */
export function totalLag(parts: readonly (MirrorLag | undefined)[]): MirrorLag {
  let [lagOffsets, lagMs] = [0, 0];
  for (const { lagOffsets: offsets, lagMs: ms } of parts.map((each) => each ?? { lagOffsets: -1, lagMs: -1 })) {
    lagOffsets = Math.min(lagOffsets, offsets) < 0 ? -1 : lagOffsets + offsets;
    lagMs = Math.min(lagMs, ms) < 0 ? -1 : Math.max(lagMs, ms);
  }
  return { lagOffsets, lagMs };
}

/** Plans a mirror and starts it, or resumes or changes the existing one. Null and −1 keep a setting or its default. */
export const startMirror = defineOperation({
  key: 20_017,
  name: "StartMirror",
  versions: "0",
  request: {
    dryRun: bool(),
    topics: array({ of: string(), nullable: true, default: null }),
    excludedTopics: array({ of: string(), nullable: true, default: null }),
    skippedParts: array({ of: string(), nullable: true, default: null }),
    bytesPerSecond: int64({ default: -1 }),
    /** 0 or 1. */
    keepsRecords: int8({ default: -1 }),
    /** Starts each topic that is not compacted at the first record with this timestamp or a later one. */
    sinceMs: int64({ default: -1 }),
  },
  response: {
    ...outcome,
    /** False after a dry run, and if there are obstacles. */
    isStarted: bool(),
    settings: struct({ of: settings }),
    topics: array({ of: { name: string(), partitionCount: int32(), isNew: bool() } }),
    groupCount: int32(),
    aclCount: int32(),
    quotaCount: int32(),
    /** What will not be copied. */
    notes: array({ of: string() }),
    /** What prevents the start, and what to do about it. */
    obstacles: array({ of: string() }),
  },
});

export const describeMirror = defineOperation({
  key: 20_018,
  name: "DescribeMirror",
  versions: "0",
  request: {},
  response: {
    ...outcome,
    /** `none`, `following`, `stopped` or `promoted`. */
    state: string({ default: "none" }),
    settings: struct({ of: settings }),
    /** How long ago the source had the group offsets that were last published here; −1 if none have been. */
    offsetsAgeMs: int64({ default: -1 }),
    /**
     * How long ago the source had the last state that arrived completely: topics, records, offsets and access rules.
     * Once all topics are promoted, how long ago all were checked for late writes.
     * −1 if none has arrived since this node became the controller, or since the settings last changed.
     */
    completeAgeMs: int64({ default: -1 }),
    /** Why the promoted topics could not all be checked for late writes. */
    lateCheckFailure: string({ nullable: true, default: null }),
    /** The topics that the client may describe. */
    topics: array({
      of: {
        name: string(),
        partitionCount: int32(),
        /** `following`, `failing` (it is retried), `stopped` or `promoted`. */
        state: string(),
        /** Why it is failing or has stopped, or what the source has received since the promotion. */
        reason: string({ nullable: true, default: null }),
        ...lag,
      },
    }),
    /** What should be copied and is not, apart from the records of the listed topics. */
    problems: array({ of: { topic: string({ nullable: true, default: null }), message: string() } }),
  },
});

/** Makes mirror topics writable. The client repeats the request while the response has `waitsFor`. */
export const promoteMirror = defineOperation({
  key: 20_019,
  name: "PromoteMirror",
  versions: "0",
  request: {
    /** Names, in which `*` matches any text. Null promotes all topics, and ends the mirror. */
    topics: array({ of: string(), nullable: true, default: null }),
    /** Whether to promote without asking the source. */
    force: bool(),
    dryRun: bool(),
  },
  response: {
    ...outcome,
    /** Why it is not yet proven that nothing is missing. If there is a reason, nothing was promoted. */
    waitsFor: array({ of: string() }),
    /** The topics that were promoted, or would be. */
    topics: array({ of: { name: string(), ...lag } }),
    /** As in DescribeMirror. */
    offsetsAgeMs: int64({ default: -1 }),
    /** What was not copied. */
    notes: array({ of: string() }),
  },
});

/** Stops reading from the source. Topics that were not promoted stay read-only. */
export const stopMirror = defineOperation({
  key: 20_020,
  name: "StopMirror",
  versions: "0",
  request: {},
  response: {
    ...outcome,
    /** The number of topics that stay read-only. If there are none, the cluster has forgotten the mirror. */
    readOnlyTopicCount: int32(),
  },
});
