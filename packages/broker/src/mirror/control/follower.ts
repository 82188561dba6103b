import { sleep, type Task } from "@chronik/wal/internal";
import { SCHEMAS_TOPIC } from "../../metadata/index.ts";
import { attempt, MirrorError } from "../error.ts";
import { expectedSettings, settingsOf } from "../settings.ts";
import type { ControlContext, Problem } from "./context.ts";
import { findLateWrites } from "./late-writes.ts";
import { applyPlan, readPlan } from "./plan.ts";
import { copySchemas } from "./schemas.ts";
import { findLaggard, publishOffsets, type Snapshot, takeSnapshot, withinEnds } from "./snapshot.ts";

/** The pause between two rounds is ten times the time that the source took to respond, within these limits. */
const PAUSE_MS = { min: 2000, max: 30_000, factor: 10 };
/**
 * The first wait for the records of a snapshot. It doubles, so a small copy is complete soon and a large one costs
 * little.
 */
const CHECK_MS = 25;
/** All offsets are sent again this often, because they may have been deleted here, or may have expired. */
const REPUBLISH_MS = 60_000;
/** The pause between two reads of a schema registry, each of which takes two requests per subject. */
const SCHEMAS_PAUSE_MS = 30_000;

/** What the controller has found in its rounds. */
export class FollowerState {
  problems: readonly Problem[] = [];
  /** Why rounds fail or offsets are not published, and since when. */
  obstacle: (Problem & { readonly sinceMs: number }) | null = null;
  /** The time of the last published snapshot. */
  offsetsAtMs: number | null = null;
  /** See `completeAgeMs` in DescribeMirror. */
  completeAtMs: number | null = null;
  /** When the source's registry had the schemas that were last copied through its API. */
  schemasAtMs: number | null = null;
  /** Why the last attempt to copy them has failed. */
  schemasFailure: string | null = null;
  /** By promoted topic, the ranges of offsets that the source has beyond the copy. */
  lateRanges: ReadonlyMap<string, readonly string[]> = new Map();
  /**
   * When a planned promotion last found new records at the source, and the ends of the logs since, if it has read them.
   */
  written: { readonly atMs: number; readonly ends: string | null } = { atMs: Number.NEGATIVE_INFINITY, ends: null };
  /** Why the last search for those was incomplete. */
  lateCheckFailure: string | null = null;
}

/**
 * The controller's rounds. Each copies the topics and the access rules, and publishes the groups' offsets once the
 * records have caught up with them.
 */
export class Follower {
  readonly #context: ControlContext;
  readonly #state: FollowerState;
  readonly #published = new Map<string, string>();
  #publishedSinceMs = 0;
  /** It is kept until it is published. A newer one could never be reached by a mirror that stays behind. */
  #pending: Snapshot | null = null;
  #groupProblems: readonly Problem[] = [];
  #schemasDueMs = Number.NEGATIVE_INFINITY;

  constructor(context: ControlContext, state: FollowerState) {
    this.#context = context;
    this.#state = state;
  }

  *run(): Task {
    const { clock, logger } = this.#context.services.ports;
    const state = this.#state;
    for (;;) {
      const startMs = clock.monotonicMs();
      const failure = yield* attempt(this.#readSource());
      const pauseMs = Math.min(Math.max(PAUSE_MS.min, PAUSE_MS.factor * (clock.monotonicMs() - startMs)), PAUSE_MS.max);
      if (failure === null) yield* this.#copySchemas();
      // The time to a failure says nothing about the cost of a round.
      const endMs = clock.monotonicMs() + (failure === null ? pauseMs : PAUSE_MS.min);
      let obstacle = failure instanceof MirrorError ? { topic: null, message: failure.message } : failure;
      for (let delayMs = CHECK_MS; this.#pending !== null && clock.monotonicMs() < endMs; delayMs *= 2) {
        obstacle = (yield* this.#publish(this.#pending)) ?? (failure === null ? null : obstacle);
        if (this.#pending !== null) yield* sleep(Math.min(delayMs, PAUSE_MS.min));
      }
      if (failure instanceof MirrorError && state.obstacle === null) {
        logger.warn("cannot read the source of the mirror; retrying", { reason: failure.message });
      }
      state.obstacle = obstacle && { ...obstacle, sinceMs: state.obstacle?.sinceMs ?? clock.nowMs() };
      yield* sleep(Math.max(0, Math.ceil(endMs - clock.monotonicMs())));
    }
  }

  /** Returns why no snapshot could be taken, or null. */
  *#readSource(): Task<Problem | null> {
    const context = this.#context;
    const image = context.services.image();
    const settings = settingsOf(image)!;
    const atMs = context.services.ports.clock.nowMs();
    const late = yield* attempt(findLateWrites(context, settings));
    const { ranges = [], failure = null } = late instanceof MirrorError ? { failure: late.message } : late;
    this.#state.lateRanges = new Map([...this.#state.lateRanges, ...ranges]);
    this.#state.lateCheckFailure = failure;
    // After the promotion, a source that is gone is no problem.
    if (settings.state === "promoted") {
      if (failure === null) this.#state.completeAtMs = atMs;
      return null;
    }
    const plan = yield* readPlan(context, settings);
    const problems = yield* applyPlan(context, plan, expectedSettings(image));
    this.#state.problems = [...problems, ...this.#groupProblems];
    if (plan.topics.some(({ source, command }) => source.name === SCHEMAS_TOPIC && command !== null)) {
      this.#schemasDueMs = Number.NEGATIVE_INFINITY;
    }
    const snapshot = yield* takeSnapshot(context, plan);
    if ("message" in snapshot) return snapshot;
    this.#pending = this.#pending === null ? snapshot : withinEnds(this.#pending, snapshot);
    return null;
  }

  *#copySchemas(): Task {
    const { clock, logger } = this.#context.services.ports;
    const state = this.#state;
    if (clock.monotonicMs() < this.#schemasDueMs) return;
    const atMs = clock.nowMs();
    const outcome = yield* attempt(copySchemas(this.#context));
    this.#schemasDueMs = clock.monotonicMs() + SCHEMAS_PAUSE_MS;
    const reason = outcome instanceof MirrorError ? outcome.message : null;
    if (reason === null) state.schemasAtMs = outcome === null ? null : atMs;
    else if (state.schemasFailure === null) logger.warn("cannot mirror the schemas", { reason });
    state.schemasFailure = reason;
  }

  /** Returns why the snapshot cannot be published yet, or null. */
  *#publish(snapshot: Snapshot): Task<Problem | null> {
    const context = this.#context;
    const state = this.#state;
    const laggard = findLaggard(context, snapshot, yield* context.progress.collect());
    if (laggard !== null) return laggard;
    const nowMs = context.services.ports.clock.monotonicMs();
    if (nowMs - this.#publishedSinceMs > REPUBLISH_MS) {
      this.#published.clear();
      this.#publishedSinceMs = nowMs;
    }
    const { problems, failure } = yield* publishOffsets(context, snapshot, this.#published);
    state.problems = [...state.problems.filter((each) => !this.#groupProblems.includes(each)), ...problems];
    this.#groupProblems = problems;
    // A coordinator that stays offline must not keep the other groups at this snapshot.
    if (failure === null || context.services.ports.clock.nowMs() - snapshot.atMs > PAUSE_MS.max) this.#pending = null;
    if (failure !== null) return { topic: null, message: failure };
    state.offsetsAtMs = snapshot.atMs;
    // Records may refer to schemas that were registered since the registry was last read.
    const completeAtMs = Math.min(snapshot.atMs, state.schemasAtMs ?? snapshot.atMs);
    if (state.problems.length === 0 && state.schemasFailure === null) state.completeAtMs = completeAtMs;
    return null;
  }
}
