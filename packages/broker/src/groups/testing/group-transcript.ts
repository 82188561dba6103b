import { errorInfo } from "@chronik/kafka-protocol";
import { expect } from "vitest";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { ManualTurns } from "../../testing/turns.ts";
import { Group } from "../group.ts";
import type { JoinResult, SyncResult } from "../group-messages.ts";
import type { GroupMetadata } from "../group-metadata.ts";
import type { GroupOptions } from "../group-options.ts";

export const GROUP_OPTIONS: GroupOptions = {
  initialRebalanceDelayMs: 3000,
  sessionTimeoutMsMin: 6000,
  sessionTimeoutMsMax: 1_800_000,
  groupSizeMax: 100,
  offsetMetadataLengthMax: 4096,
  offsetsRetentionMs: 7 * 24 * 3600 * 1000,
  topicRetentionMs: () => 7 * 24 * 3600 * 1000,
  offsetsRetentionCheckIntervalMs: 600_000,
  migrationPolicy: "bidirectional",
  consumers: { sessionTimeoutMs: 45_000, heartbeatIntervalMs: 5000, sizeMax: 100 },
};

/** The `key=value` arguments of a command. */
type Words = ReadonlyMap<string, string>;

/**
 * Runs a script against one group. Each command is a line that starts with `> `. {@link play} returns the script with
 * the group's output below each command, so a test reads as a transcript:
 *
 * - `join NAME [protocols=a,b] [metadata=x] [type=t] [static=ID] [session=MS] [rebalance=MS] [old] [v8] [fresh]`: joins
 *   with NAME's last member id. `fresh` discards that id; `old` lacks MEMBER_ID_REQUIRED; `v8` lacks skipAssignment.
 * - `sync NAME [gen=N] [type=t] [protocol=p] [NAME:ASSIGNMENT …]`
 * - `heartbeat NAME [gen=N]`, `commit NAME [gen=N]`, `commit -`, `leave NAME …`, `leave static=ID`
 * - `store [ERROR]`: completes the oldest write.
 * - `wait MS`, `delete`, `unload`
 * - `reload [max=N]`: loads the stored state into a new coordinator, optionally with another `group.max.size`.
 */
export class GroupTranscript {
  readonly turns = new ManualTurns();
  readonly logger = new RecordingLogger();
  #options: GroupOptions;
  readonly #lines: string[] = [];
  readonly #ids = new Map<string, string>();
  readonly #generations = new Map<string, number>();
  #writes: { metadata: GroupMetadata; done: (error: number) => void }[] = [];
  #stored: GroupMetadata | null = null;
  #nextId = 1;
  #state = "Empty 0";
  group: Group;

  constructor(options: Partial<GroupOptions> = {}) {
    this.#options = { ...GROUP_OPTIONS, ...options };
    this.group = this.#load();
  }

  play(script: string): string {
    for (const line of script.split("\n")) {
      const text = line.trim();
      if (!text.startsWith("> ")) continue;
      this.#lines.push(text);
      const [verb = "", ...words] = text.slice(2).split(" ");
      this.#run(verb, words);
      this.#showState();
    }
    return this.#lines.join("\n");
  }

  #run(verb: string, words: readonly string[]): void {
    const named = new Map(
      words.filter((word) => word.includes("=")).map((word) => word.split("=") as [string, string]),
    );
    const [name = ""] = words;
    if (verb === "join") this.#join(name, named, new Set(words));
    else if (verb === "sync") this.#sync(name, named, words);
    else if (verb === "heartbeat") this.#print(name, "heartbeat", this.group.heartbeat(this.#from(name, named)));
    else if (verb === "commit") this.#print(name, "commit", this.group.checkCommit(this.#from(name, named)));
    else if (verb === "leave") this.#leave(words);
    else if (verb === "store") this.#store(Number(name));
    else if (verb === "wait") this.#wait(Number(name));
    else if (verb === "delete") this.group.die(15);
    else if (verb === "unload") this.group.die(16);
    else if (verb === "reload") {
      const groupSizeMax = Number(named.get("max") ?? this.#options.groupSizeMax);
      this.#options = { ...this.#options, groupSizeMax };
      this.group = this.#load();
    } else throw new Error(`unknown command ${verb}`);
  }

  #join(name: string, named: Words, words: ReadonlySet<string>): void {
    const protocols = (named.get("protocols") ?? "range").split(",");
    const metadata = new TextEncoder().encode(named.get("metadata") ?? "");
    if (words.has("fresh")) this.#ids.delete(name);
    const request = {
      groupId: "group",
      memberId: this.#ids.get(name) ?? "",
      groupInstanceId: named.get("static") ?? null,
      clientId: name,
      clientHost: "/127.0.0.1",
      sessionTimeoutMs: Number(named.get("session") ?? 10_000),
      rebalanceTimeoutMs: Number(named.get("rebalance") ?? 60_000),
      protocolType: named.get("type") ?? "consumer",
      protocols: protocols.filter((protocol) => protocol !== "").map((protocol) => ({ name: protocol, metadata })),
      knowsMemberIdRequired: !words.has("old"),
      knowsSkipAssignment: !words.has("v8"),
      reason: null,
    };
    this.group.join(request, (response) => this.#joined(name, response));
  }

  #joined(name: string, response: JoinResult): void {
    if (response.errorCode === 0 || response.errorCode === 79) this.#ids.set(name, response.memberId);
    if (response.errorCode !== 0) {
      const id = response.memberId === "" ? "" : ` ${response.memberId}`;
      this.#lines.push(`${name} <- join ${errorInfo(response.errorCode)?.name}${id}`);
      return;
    }
    this.#generations.set(name, response.generationId);
    const members = response.members.map(({ memberId }) => memberId).join(" ");
    const parts = [
      `${name} <- ${response.memberId} joined generation ${response.generationId}`,
      `leader ${response.leader}`,
      `${response.protocolType}/${response.protocolName}`,
      ...(response.skipAssignment ? ["skip assignment"] : []),
      ...(members === "" ? [] : [`members ${members}`]),
    ];
    this.#lines.push(parts.join(", "));
  }

  #sync(name: string, named: Words, words: readonly string[]): void {
    const assignments = words
      .filter((word) => word.includes(":"))
      .map((word) => word.split(":") as [string, string])
      .map(([of, text]) => ({ memberId: this.#ids.get(of) ?? of, assignment: new TextEncoder().encode(text) }));
    const request = {
      ...this.#from(name, named),
      groupId: "group",
      protocolType: named.get("type") ?? null,
      protocolName: named.get("protocol") ?? null,
      assignments,
    };
    this.group.sync(request, (response) => this.#synced(name, response));
  }

  #synced(name: string, response: SyncResult): void {
    if (response.errorCode !== 0) this.#print(name, "sync", response.errorCode);
    else this.#lines.push(`${name} <- assigned [${new TextDecoder().decode(response.assignment)}]`);
  }

  #leave(words: readonly string[]): void {
    const members = words.map((word) => {
      const [, groupInstanceId] = word.split("=");
      if (groupInstanceId !== undefined) return { memberId: "", groupInstanceId, reason: null };
      return { memberId: this.#ids.get(word) ?? word, groupInstanceId: null, reason: null };
    });
    this.group.leave(members).forEach(({ errorCode }, i) => {
      this.#print(words[i]!, "leave", errorCode);
    });
  }

  #from(name: string, named: Words) {
    return {
      memberId: name === "-" ? "" : (this.#ids.get(name) ?? name),
      groupInstanceId: named.get("static") ?? null,
      generationId: Number(named.get("gen") ?? this.#generations.get(name) ?? -1),
    };
  }

  #print(name: string, what: string, error: number): void {
    this.#lines.push(`${name} <- ${what} ${error === 0 ? "ok" : errorInfo(error)?.name}`);
  }

  #store(error: number): void {
    const write = this.#writes.shift();
    if (write === undefined) throw new Error("nothing to store");
    if (error === 0 || Number.isNaN(error)) this.#stored = write.metadata;
    write.done(Number.isNaN(error) ? 0 : error);
  }

  #wait(ms: number): void {
    const untilMs = this.turns.nowMs + ms;
    while (this.group.wakeMs <= untilMs) {
      this.turns.advance(Math.max(0, this.group.wakeMs - this.turns.nowMs));
      const linesBefore = this.#lines.length;
      this.group.tick();
      if (this.#lines.length > linesBefore) this.#lines.splice(linesBefore, 0, `at ${this.turns.nowMs}`);
    }
    this.turns.advance(untilMs - this.turns.nowMs);
  }

  #load(): Group {
    return new Group({
      groupId: "group",
      stored: this.#stored,
      options: this.#options,
      ports: {
        clock: { monotonicMs: () => this.turns.nowMs },
        logger: this.logger,
        newMemberId: (prefix) => `${prefix}-${this.#nextId++}`,
        stampMs: () => this.turns.nowMs,
        persist: (metadata, done) => {
          this.#writes.push({ metadata, done });
          this.#lines.push(`log <- ${describe(metadata)}`);
        },
      },
    });
  }

  #showState(): void {
    const state = `${this.group.state} ${this.group.generationId}`;
    if (state !== this.#state) this.#lines.push(`= ${state}`);
    this.#state = state;
  }
}

function describe({ generationId, leaderId, members }: GroupMetadata): string {
  const assignments = members.map(({ memberId, assignment }) => `${memberId}:${new TextDecoder().decode(assignment)}`);
  return `generation ${generationId}, leader ${leaderId ?? "none"}, [${assignments.join(" ")}]`;
}

/** Asserts that running the script's commands reproduces the script. */
export function expectTranscript(script: string, options?: Partial<GroupOptions>): void {
  expect(new GroupTranscript(options).play(script)).toBe(trimmed(script));
}

function trimmed(script: string): string {
  return script
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "")
    .join("\n");
}
