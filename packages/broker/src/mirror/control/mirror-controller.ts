import { errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { describeMirror, promoteMirror, startMirror, stopMirror } from "@chronik/kafka-protocol/internal";
import { type Scope, type Task, TaskSlot } from "@chronik/wal/internal";
import { syncMetadata } from "../commit.ts";
import { invalid, MirrorError } from "../error.ts";
import type { MirrorSource } from "../ports.ts";
import { expectedSettings, mirrorTopics, settingsOf } from "../settings.ts";
import { SourceClient } from "../source/source-client.ts";
import type { ControlContext } from "./context.ts";
import { ageOf, describe } from "./describe.ts";
import { Follower, FollowerState } from "./follower.ts";
import { promote } from "./promote.ts";
import { start, stop } from "./start.ts";

export type MirrorControllerInit = Omit<ControlContext, "client"> & {
  readonly source: MirrorSource | undefined;
};

/**
 * The work of one controller on the mirror: its rounds, and the operations of clients.
 *
 * Invariant: one of the rounds and the operations that change the mirror runs at a time.
 */
export class MirrorController {
  readonly state: FollowerState = new FollowerState();
  readonly scope: Scope;
  readonly #init: MirrorControllerInit;
  readonly #rounds: TaskSlot;
  /** The settings for which the rounds were started. */
  #followed: string | null = null;
  #isChanging = false;

  constructor(init: MirrorControllerInit, scope: Scope) {
    this.#init = init;
    this.scope = scope;
    this.#rounds = new TaskSlot(scope);
  }

  /** Starts or ends the rounds if the settings have changed. */
  update(): void {
    const image = this.#init.services.image();
    if (this.#isChanging || expectedSettings(image) === this.#followed) return;
    this.#followed = expectedSettings(image);
    const settings = settingsOf(image);
    if (settings === null || settings.state === "stopped") return this.#rounds.cancel();
    this.#rounds.start(
      this.#withClient(settings.sourceClusterId, (context) => new Follower(context, this.state).run()),
    );
  }

  describe(): Task<ResponseInputOf<typeof describeMirror>> {
    return describe(this.#init.services, this.#init.progress, this.state);
  }

  *start(request: RequestOf<typeof startMirror>): Task<ResponseInputOf<typeof startMirror>> {
    const { image } = this.#init.services;
    // Without read-only topics, the mirror can change to another source.
    const clusterId = () => (mirrorTopics(image()).length > 0 ? settingsOf(image())!.sourceClusterId : null);
    const run = () => this.#withClient(clusterId(), (each) => start(each, request));
    if (request.dryRun) return yield* run();
    const response = yield* this.#change(run);
    if (response.isStarted)
      Object.assign(this.state, { problems: [], obstacle: null, completeAtMs: null, schemasFailure: null });
    return response;
  }

  *promote(request: RequestOf<typeof promoteMirror>): Task<ResponseInputOf<typeof promoteMirror>> {
    const { image, ports } = this.#init.services;
    const response = yield* this.#change(() => {
      const settings = settingsOf(image());
      if (settings === null) throw invalid("this cluster has no mirror");
      return this.#withClient(settings.sourceClusterId, (context) => promote(context, settings, request, this.state));
    });
    if (settingsOf(image())?.state === "promoted" && response.topics !== undefined) this.state.completeAtMs = null;
    return { offsetsAgeMs: ageOf(this.state.offsetsAtMs, ports.clock.nowMs()), ...response };
  }

  *stop(): Task<ResponseInputOf<typeof stopMirror>> {
    const response = yield* this.#change(() => stop(this.#init.services));
    if (response.readOnlyTopicCount === 0) Object.assign(this.state, new FollowerState());
    return response;
  }

  *#change<Value>(run: () => Task<Value>): Task<Value> {
    if (this.#isChanging)
      throw new MirrorError("another change of the mirror is in progress", errorCodes.REQUEST_TIMED_OUT);
    this.#isChanging = true;
    this.#followed = null;
    this.#rounds.cancel();
    try {
      // The image then has what an interrupted round has proposed, unless that is still on its way.
      yield* syncMetadata(this.#init.services);
      return yield* run();
    } finally {
      this.#isChanging = false;
      if (!this.scope.isClosed) this.update();
    }
  }

  *#withClient<Value>(clusterId: string | null, run: (context: ControlContext) => Task<Value>): Task<Value> {
    const { services, source } = this.#init;
    const client = new SourceClient({ nodeId: services.options.nodeId, source, clusterId });
    try {
      return yield* run({ ...this.#init, client });
    } finally {
      client.close();
    }
  }
}
