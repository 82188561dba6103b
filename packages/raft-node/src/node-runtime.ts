import type { EventEmitter } from "node:events";
import { type Leadership, MessageLoop, NO_NODE } from "@chronik/raft-core";
import { addsEntries, Backlog } from "./backlog.ts";
import type { BatchHeader } from "./batch.ts";
import { Bootstrap, writeFirstSnapshot } from "./bootstrap.ts";
import { type CallOptions, Calls } from "./calls.ts";
import { Comparison } from "./comparison/comparison.ts";
import { Divergence } from "./comparison/divergence.ts";
import { StateDigests } from "./comparison/state-digests.ts";
import type { DigestRequest } from "./comparison/voters.ts";
import { Discovery, type InitialState, type Introduction } from "./discovery.ts";
import { RaftNodeError } from "./errors.ts";
import { describeFailure, directoryDeleted, firstSnapshotFailure, rolledBack, storageFailure } from "./failures.ts";
import type { GroupState } from "./group-state.ts";
import { startHandOver } from "./hand-over.ts";
import { Joiner } from "./joiner.ts";
import { LeaderWork } from "./leader-work.ts";
import { type TransferRequest, Transfers } from "./leadership-transfer.ts";
import type { Member, Peer } from "./members.ts";
import { Membership } from "./membership.ts";
import type { StepRequest } from "./membership-steps.ts";
import { type Counters, observeNode } from "./metrics.ts";
import { NodeEvents, type RaftNodeEvents } from "./node-events.ts";
import { describeUnfinishedChange, diskProblemOf, explainTimeout, statusOf } from "./node-status.ts";
import type { NodeSettings } from "./options.ts";
import type { Ports } from "./ports.ts";
import { Reader } from "./reader.ts";
import { Replica } from "./replica.ts";
import { Reporter } from "./reporter.ts";
import { FileSnapshotStore } from "./snapshots/file-snapshot-store.ts";
import { SnapshotSchedule } from "./snapshots/snapshot-schedule.ts";
import type { NodeStatus, SnapshotInfo } from "./status.ts";
import { type SubmitOptions, Submitter } from "./submitter.ts";
import { ELECTION_TIMEOUT_TICKS, sleep, waitAtMost } from "./timing.ts";
import { Upkeep } from "./upkeep.ts";
import { VersionRaiser } from "./versions.ts";
import { WatchedLog } from "./watched-log.ts";

/** Maximum memory of the log that is kept before a snapshot. Every snapshot writes it again. */
const KEEP_BYTES = 8 * 1024 * 1024;

type PeerRequest = Introduction | StepRequest | TransferRequest | DigestRequest;

/** Connects the parts of a node to a message loop, and runs them from the start to the end. */
export class NodeRuntime {
  readonly settings: NodeSettings;
  readonly ports: Ports;
  readonly log: WatchedLog;
  readonly calls: Calls;
  readonly submitter: Submitter;
  readonly replica: Replica;
  readonly store: FileSnapshotStore;
  readonly reader: Reader;
  readonly discovery: Discovery;
  readonly bootstrap: Bootstrap;
  readonly membership: Membership;
  readonly leaderWork: LeaderWork;
  readonly joiner: Joiner;
  readonly transfers: Transfers;
  readonly divergence: Divergence;
  readonly digests: StateDigests;
  readonly comparison: Comparison;
  /** Replaced once, on the node that creates the group. */
  loop: MessageLoop;
  /** Why the node has stopped. */
  end: { readonly state: "removed" | "failed" | "closed"; readonly message: string } | null = null;
  readonly backlog = new Backlog();
  readonly #events: NodeEvents;
  readonly #schedule: SnapshotSchedule;
  readonly #versions: VersionRaiser;
  readonly #upkeep: Upkeep;
  readonly #reporter: Reporter;
  readonly #counters: Counters = { leaderChanges: 0, snapshots: 0, snapshotFailures: 0 };
  readonly #stopMetrics: () => void;
  readonly #ticker: NodeJS.Timeout;
  #leadership = { leader: NO_NODE, term: 0 };
  /** As of the last `leader` event. */
  #announced = this.#leadership;
  #ticks = 0;
  /** The end of the log at the start, and whether the entry that is being applied was in it. */
  readonly #openedAt: { readonly index: number; readonly term: number };
  #isRepeating = false;
  #initial: InitialState | null = null;
  #creating: Promise<void> | null = null;
  #closing: Promise<void> | null = null;
  #releasing: Promise<void> | null = null;

  /** The node starts in the next event loop turn, when the caller has it and has added its listeners. */
  constructor(settings: NodeSettings, ports: Ports, emitter: EventEmitter<RaftNodeEvents>) {
    const { storage } = ports;
    const loop = (): MessageLoop => this.loop;
    const onWarning = (warning: RaftNodeError): void => this.#events.warn(warning);
    this.settings = settings;
    this.ports = ports;
    this.log = new WatchedLog(storage.log);
    this.#events = new NodeEvents(emitter);
    this.#reporter = new Reporter(this, this.#events);
    this.#schedule = new SnapshotSchedule({
      ...{ id: settings.id, log: this.log, loop, events: this.#events, counters: this.#counters },
      members: () => this.discovery.members,
      deadlineMs: () => Math.max(this.store.lastProgressMs, this.digests.lastProgressMs) + settings.timeoutMs,
      mustWait: () => this.digests.running !== null || this.replica.isBehindMachine,
    });
    this.calls = new Calls(settings.timeoutMs);
    this.divergence = new Divergence(settings.id, storage, () => this.#onDivergence());
    const { divergence } = this;
    const index = storage.log.lastIndex();
    this.#openedAt = { index, term: storage.log.term(index) ?? 0 };
    this.replica = new Replica({
      ...{ ...settings, storage, divergence },
      onDigestEntry: (urgentFor) => {
        // The other nodes no longer have the digests of the entries that this one repeats.
        if (!this.#isRepeating) this.comparison.onDigestEntry(urgentFor);
      },
      beforeRestore: () => this.digests.cancel(),
      onBatch: (header, isAdmitted) => (isAdmitted ? this.submitter.listenerOf(header) : this.#checkSession(header)),
      onRestored: (isRebuilt) => {
        this.submitter.onRestored(this.replica.state.sessions.get(storage.storageId));
        this.comparison.onRestored(isRebuilt);
      },
      onGrowth: (before, after) => this.#schedule.onGrowth(before, after),
    });
    this.reader = new Reader(loop, this.replica, () => this.comparison.delaysCalls);
    this.discovery = new Discovery({
      ...{ settings, ports, loop, replica: this.replica, onWarning },
      progress: () => this.store.progress + this.replica.state.commands,
      diskProblem: () => diskProblemOf(this),
      initial: () => this.#initial,
      isBootstrapping: () => this.#creating !== null,
      onRemoved: (members) => this.#onRemoved(members),
      onFailure: (error) => this.#fail(error),
    });
    const { calls, replica, reader, discovery } = this;
    const { files, session, storageId } = storage;
    const isPaused = (): boolean => this.backlog.isFull || this.comparison.delaysCalls;
    this.submitter = new Submitter({ ...settings, storage: storageId, session, calls, loop, isPaused });
    this.store = new FileSnapshotStore({
      files,
      location: storage.location,
      session,
      replica,
      term: () => this.#leadership.term,
      isDigesting: () => this.digests.running !== null,
      onTaken: (times) => this.#schedule.onWritten(times),
    });
    const isSnapshotBusy = (): boolean => this.#schedule.isRequested || this.store.isBusy;
    this.digests = new StateDigests({ ...settings, replica, isSnapshotBusy, onWarning });
    this.comparison = new Comparison({
      ...{ settings, ports, loop, replica, discovery, states: this.digests, divergence, onWarning },
      mayWait: () => calls.size === 0 && describeUnfinishedChange(this) !== null,
      onCompared: () => {
        this.reader.flushSoon();
        this.submitter.flushSoon();
      },
      onFailure: (cause) => this.#fail(storageFailure(cause, settings.id, storage.location)),
    });
    this.joiner = new Joiner({ settings, ports, discovery, onWarning, onFailure: (error) => this.#fail(error) });
    this.bootstrap = new Bootstrap({
      ...{ settings, storage, discovery, joiner: this.joiner, onWarning },
      initial: () => this.#initial,
      onReady: (voters) => this.#create(voters),
    });
    this.membership = new Membership({ settings, ports, loop, calls, reader, discovery, replica });
    this.transfers = new Transfers({ settings, ports, loop, calls, reader, discovery });
    const state = (): GroupState => replica.state;
    this.#versions = new VersionRaiser({
      ownVersion: settings.version,
      storage: storageId,
      state,
      loop,
      discovery,
      onWarning,
    });
    this.#upkeep = new Upkeep({ settings, loop, replica, discovery });
    const submit = async (command: unknown, options: SubmitOptions | undefined, term: number): Promise<unknown> =>
      this.submitter.submit(command, options, term);
    this.leaderWork = new LeaderWork({ submit, retryMs: settings.electionTimeoutMs, onWarning });
    this.loop = this.#newLoop();
    this.#stopMetrics = observeNode(() => ({ ...this.status(), ...this.#counters }), settings.meter);
    this.#ticker = setInterval(() => this.#tick(), this.#tickMs);
    setImmediate(() => this.#start());
  }

  get isLeader(): boolean {
    return this.end === null && this.loop.basicStatus().ready && this.divergence.finding === null;
  }

  status(): NodeStatus {
    return statusOf(this);
  }

  snapshot(options: CallOptions | undefined): Promise<SnapshotInfo> {
    const call = this.calls.begin<SnapshotInfo>(options);
    void this.#schedule.request(call, options?.timeoutMs === undefined && options?.signal === undefined);
    return call.promise;
  }

  close(): Promise<void> {
    this.#closing ??= this.#handOver().then(() => this.stop("closed", `node ${this.settings.id} is closed`));
    return this.#closing;
  }

  /** Stops immediately. Resolves once everything is released. */
  stop(state: "removed" | "failed" | "closed", message: string, cause?: unknown): Promise<void> {
    if (this.#releasing !== null) return this.#releasing;
    this.end = { state, message };
    this.calls.close(message, cause);
    this.calls.failAll();
    this.replica.history.setEnd(state === "closed" ? null : new RaftNodeError("closed", message, { cause }));
    clearInterval(this.#ticker);
    this.discovery.stop();
    this.joiner.stop();
    this.loop.stop();
    this.#stopMetrics();
    this.leaderWork.stop();
    this.#announce(NO_NODE, this.#leadership.term);
    this.#releasing = this.#release();
    return this.#releasing;
  }

  get #tickMs(): number {
    return this.settings.electionTimeoutMs / ELECTION_TIMEOUT_TICKS;
  }

  #newLoop(): MessageLoop {
    const { storage, network, random } = this.ports;
    return new MessageLoop({
      node: {
        id: storage.storageId,
        voters: [],
        random,
        electionTimeoutTicks: ELECTION_TIMEOUT_TICKS,
        snapshotBytesMax: Number.MAX_SAFE_INTEGER,
      },
      log: this.log,
      network,
      stateMachine: {
        apply: ({ index, term, data }) => {
          this.#isRepeating = index <= this.#openedAt.index && term <= this.#openedAt.term;
          return this.replica.apply(data);
        },
      },
      snapshotStore: this.store,
      zeroCopy: true,
      snapshotIntervalEntries: Number.POSITIVE_INFINITY,
      snapshotKeepEntries: this.settings.keepEntries,
      snapshotKeepBytes: KEEP_BYTES,
      onLeadership: (leadership) => this.#onLeadership(leadership),
      onConfiguration: () => this.discovery.onConfiguration(),
      onSnapshotError: (error) => this.#schedule.onError(error),
      onFailure: (error) => this.#fail(describeFailure(error, this.settings.id, storage.location)),
    });
  }

  #start(): void {
    if (this.end !== null) return;
    this.ports.network.attach({
      onMessage: (message) => {
        if (!this.backlog.isFull || !addsEntries(message)) this.loop.step(message);
      },
      onDisconnected: (storage) => this.loop.reportUnreachable(storage),
      onRequest: (request) => this.#respond(request as PeerRequest),
    });
    this.discovery.onConfiguration();
    this.loop.start();
    if (!this.bootstrap.isPending) return;
    this.#measureInitialState().catch((cause: unknown) => this.#fail(firstSnapshotFailure(cause)));
  }

  async #measureInitialState(): Promise<void> {
    const isUsed = (await this.replica.stored.readPosition()) !== "";
    const snapshot = isUsed || this.settings.bootstrap.length === 1 ? null : await this.store.take();
    if (snapshot !== null) await this.store.remove(snapshot);
    this.#initial = { bytes: snapshot?.sizeBytes ?? 0, isUsed };
  }

  #respond(request: PeerRequest): unknown {
    if (request.kind === "introduction") return this.discovery.respond(request);
    if (request.kind === "membership") return this.membership.respond(request);
    if (request.kind === "transfer") return this.transfers.respond(request);
    if (request.kind === "digests") return this.comparison.voters.respond(request);
    throw new Error("the node does not know this request; upgrade @chronik/raft-node on it");
  }

  #onDivergence(): void {
    if (this.end !== null) return;
    const problem = this.divergence.isSuspected ? null : this.divergence.problem;
    const error = problem === null ? undefined : new RaftNodeError("diverged", problem);
    this.calls.setDivergence(problem);
    this.replica.history.setEnd(error);
    if (error !== undefined) this.#events.warn(error);
    this.#onLeadership(this.loop.status());
  }

  #tick(): void {
    this.#schedule.tick();
    this.calls.expire(() => explainTimeout(this));
    if (!this.loop.running) return;
    const { storage } = this.ports;
    if (++this.#ticks % ELECTION_TIMEOUT_TICKS === 0 && !storage.exists()) {
      return this.#fail(directoryDeleted(this.settings.id, storage.location));
    }
    this.log.tick();
    this.loop.tick();
    this.backlog.tick(this.loop, storage.log, this.replica.state.commands);
    this.submitter.tick();
    this.reader.flushSoon();
    this.discovery.tick();
    void this.bootstrap.tick();
    void this.joiner.tick();
    if (this.#ticks % ELECTION_TIMEOUT_TICKS === 0) void this.#versions.check();
    this.comparison.tick();
    this.#upkeep.tick();
    this.#reporter.tick();
  }

  #create(voters: readonly Peer[]): void {
    if (this.end !== null) return;
    this.loop.stop();
    const create = async (): Promise<void> => {
      const snapshot = await this.store.take();
      if (this.end !== null) return;
      await writeFirstSnapshot(this.ports.storage, voters, snapshot);
      if (this.end !== null) return;
      this.loop = this.#newLoop();
      this.#creating = null;
      this.discovery.onConfiguration();
      this.loop.start();
      if (voters.length > 1) this.loop.campaign();
    };
    this.#creating = create().catch((cause: unknown) => this.#fail(firstSnapshotFailure(cause)));
  }

  /** A later session than this one can only be that of the original, of which this directory is an older copy. */
  #checkSession(header: BatchHeader): undefined {
    const { storageId, session, location } = this.ports.storage;
    const isOwn = header.storage === storageId && header.session === session;
    if (isOwn && (this.replica.state.sessions.get(storageId)?.session ?? 0) > session) {
      throw rolledBack(this.settings.id, location);
    }
  }

  #onLeadership({ leader, term, ready }: Leadership): void {
    if (isChange(this.#leadership, leader, term)) {
      this.#leadership = { leader, term };
      if (leader !== NO_NODE) this.#counters.leaderChanges++;
      this.submitter.resend();
      this.comparison.onLeader();
      this.reader.flushSoon();
    }
    // Until its state has every committed command, a new leader would repeat work that its predecessor has finished.
    const leads = ready && this.divergence.finding === null;
    this.#announce(leader === this.ports.storage.storageId && !leads ? NO_NODE : leader, term);
    this.leaderWork.setTerm(leads ? term : null);
  }

  #announce(leader: number, term: number): void {
    if (!isChange(this.#announced, leader, term)) return;
    this.#announced = { leader, term };
    const isLeader = leader === this.ports.storage.storageId;
    this.#events.emit("leader", { leader: this.discovery.peerOf(leader)?.id ?? null, isLeader, term });
  }

  #onRemoved(members: readonly Member[]): void {
    this.membership.onRemoved(members);
    this.#events.emit("removed");
    const { id } = this.settings;
    const replaced = `node ${id} has been replaced by one with another directory; start it with that, or an empty one`;
    const isReplaced = members.some((member) => member.id === id);
    this.#stopInBackground("removed", isReplaced ? replaced : `node ${id} was removed from the group`);
  }

  #fail(error: RaftNodeError): void {
    if (this.end !== null) return;
    this.#events.emit("error", error);
    this.#stopInBackground("failed", `node ${this.settings.id} has failed: ${error.message}`, error);
  }

  #stopInBackground(state: "removed" | "failed", message: string, cause?: unknown): void {
    this.stop(state, message, cause).catch((error: unknown) => {
      const { location } = this.ports.storage;
      this.#events.warn(error instanceof RaftNodeError ? error : storageFailure(error, this.settings.id, location));
    });
  }

  async #handOver(): Promise<void> {
    this.leaderWork.stop();
    this.calls.close(`node ${this.settings.id} is closed`);
    await this.#waitUntil(() => this.calls.size === 0);
    if (!startHandOver(this.loop)) return;
    // The successor may need this node's vote.
    await this.#waitUntil(() => ![NO_NODE, this.ports.storage.storageId].includes(this.loop.basicStatus().leader));
  }

  /** Waits for at most an election timeout. */
  async #waitUntil(condition: () => boolean): Promise<void> {
    const endMs = performance.now() + this.settings.electionTimeoutMs;
    while (this.end === null && !condition() && performance.now() < endMs) await sleep(this.#tickMs / 20);
  }

  async #release(): Promise<void> {
    const { network } = this.ports;
    const idle = Promise.all([this.replica.stop(), this.store.stop(), this.digests.cancel(), this.#creating]);
    try {
      const [isIdle] = await Promise.all([waitAtMost(idle, this.settings.timeoutMs), network.close()]);
      if (isIdle) return;
      const what = this.replica.activity?.what ?? "a snapshot";
      throw new RaftNodeError("timeout", `the node is closed, but ${what} is still running in its state machine`);
    } finally {
      await this.#closeStorage();
    }
  }

  /** The directory stays locked while a write is in flight, because that write could damage the log of a new owner. */
  async #closeStorage(): Promise<void> {
    const { storage } = this.ports;
    const closed = storage.close().finally(() => this.#events.emit("close"));
    if (await waitAtMost(closed, this.settings.timeoutMs)) return;
    const problem = `the node has stopped, but a write to the log in ${storage.location} has not finished`;
    throw new RaftNodeError("timeout", `${problem}. The directory stays locked until it does, or the process exits`);
  }
}

function isChange(before: Pick<Leadership, "leader" | "term">, leader: number, term: number): boolean {
  return leader !== before.leader || (term !== before.term && leader !== NO_NODE);
}
