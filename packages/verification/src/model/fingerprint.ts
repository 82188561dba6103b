/**
 * Computes a string that two worlds share only if they have the same possible futures. It traverses everything
 * reachable, including private fields (see the bundler's `openFields` option).
 *
 * Irrelevant differences are dropped or normalized, or almost no two states would be equal:
 * - Epochs are only compared with each other, and a new one exceeds all existing ones. They are therefore replaced by
 *   their rank. The same applies to the sessions of one process.
 * - Registrations and incarnations are only compared for equality, so they are numbered in traversal order.
 * - A timestamp is either within `replica.lag.time.max.ms` or older, because model time advances in no smaller steps.
 * - Timer delays are ignored, because any amount of time may pass between two steps.
 * - Map order is ignored. It affects only the order of messages to different nodes, which the links decide.
 * - Functions are ignored. A callback that waits for a disk or a decision is identified by the operation stored with
 *   it.
 */

import { MemoryPartitionLog } from "@chronik/broker/testing";
import { fieldsOf, nameInSource } from "./fields.ts";
import { LAG_MS_MAX } from "./model-node.ts";

type Kind = "leader epoch" | "partition epoch" | "session" | "registration" | "process";

/** Fields that hold identifiers, and the kind of each. */
const KINDS: Readonly<Record<string, Kind>> = {
  leaderEpoch: "leader epoch",
  epoch: "leader epoch",
  lastEpoch: "leader epoch",
  partitionEpoch: "partition epoch",
  session: "session",
  nodeEpoch: "registration",
  previousNodeEpoch: "registration",
  incarnation: "process",
};

/** Distance between the session ranges of two processes; see the replica manager. */
const SESSIONS_PER_PROCESS = 2 ** 22;

/** Ports, constants, statistics and fields that affect only delays. */
const IGNORED = new Set([
  "options",
  "host",
  "network",
  "timers",
  "timer",
  "readTimer",
  "tick",
  "logger",
  "framing",
  "limits",
  "delays",
  "config",
  "init",
  "failures",
  "appliedIndex",
  "endpoints",
  "sender",
  "reader",
  "traffic",
]);

/** How a field is treated. Cached per field name. */
type Handling = "visit" | "ignore" | "moment" | "connections" | { readonly kind: Kind };

const handlings = new Map<string, Handling>();

function handlingOf(field: string): Handling {
  let known = handlings.get(field);
  if (known === undefined) {
    const name = nameInSource(field);
    const kind = KINDS[name];
    if (IGNORED.has(name)) known = "ignore";
    else if (kind !== undefined) known = { kind };
    else if (name === "connected") known = "connections";
    else known = name.endsWith("Ms") ? "moment" : "visit";
    handlings.set(field, known);
  }
  return known;
}

export function fingerprintOf(root: unknown, nowMs: number): string {
  return new Walk(nowMs).of(root);
}

const images = new WeakMap<object, readonly (string | RawId)[]>();
const imagesByText = new Map<string, readonly (string | RawId)[]>();

/** Images are immutable, so each is traversed once. Equal images share the same array. */
function partsOf(image: object): readonly (string | RawId)[] {
  let parts = images.get(image);
  if (parts !== undefined) return parts;
  const walked = Walk.partsOf(image);
  const text = walked.map((part) => (typeof part === "string" ? part : `${part.kind} ${part.value}`)).join(",");
  parts = imagesByText.get(text) ?? walked;
  imagesByText.set(text, parts);
  images.set(image, parts);
  return parts;
}

function isOfText(set: Set<unknown>): boolean {
  for (const item of set) return typeof item === "string";
  return false;
}

class Walk {
  readonly #nowMs: number;
  readonly #seen = new Map<object, number>();
  readonly #numbers = new Map<string, Set<number>>();
  /** Literal text, and identifiers that have not been normalized yet. */
  readonly #parts: (string | RawId)[] = [];

  constructor(nowMs: number) {
    this.#nowMs = nowMs;
  }

  static partsOf(object: object): readonly (string | RawId)[] {
    const walk = new Walk(0);
    walk.#fields(object);
    return walk.#parts;
  }

  of(root: unknown): string {
    this.#visit(root);
    const ranks = new Map<string, Map<number, number>>();
    for (const [group, values] of this.#numbers) {
      const inOrder = [...values];
      if (group !== "registration" && group !== "process") inOrder.sort((one, other) => one - other);
      ranks.set(group, new Map(inOrder.map((value, rank) => [value, rank])));
    }
    let text = "";
    for (const part of this.#parts) {
      text += typeof part === "string" ? part : ranks.get(part.group)!.get(part.value);
      text += ",";
    }
    return text;
  }

  #visit(value: unknown): void {
    if (typeof value !== "object" || value === null) {
      if (typeof value !== "function") this.#parts.push(String(value));
      return;
    }
    const known = this.#seen.get(value);
    if (known !== undefined) {
      this.#parts.push(`@${known}`);
      return;
    }
    if ("partitionEpoch" in value || "appliedIndex" in value) return this.#image(value);
    this.#seen.set(value, this.#seen.size);
    if (value instanceof MemoryPartitionLog) this.#log(value);
    else if (value instanceof Uint8Array) this.#batches(value);
    else if (value instanceof Map) this.#entries(value);
    else if (value instanceof Set) this.#items(isOfText(value) ? [...value].sort() : value);
    else if (Array.isArray(value)) this.#items(value);
    else this.#fields(value);
  }

  #items(items: Iterable<unknown>): void {
    this.#parts.push("[");
    for (const item of items) this.#visit(item);
    this.#parts.push("]");
  }

  #entries(map: Map<unknown, unknown>): void {
    this.#parts.push("<");
    const entries = [...map];
    if (entries.length > 1 && typeof entries[0]![0] !== "object")
      entries.sort(([one], [other]) => (one! < other! ? -1 : 1));
    for (const [key, value] of entries) {
      this.#visit(key);
      this.#visit(value);
    }
    this.#parts.push(">");
  }

  #fields(object: object): void {
    this.#parts.push("{");
    for (const field of fieldsOf(object)) {
      const value = (object as Record<string, unknown>)[field];
      const handling = handlingOf(field);
      if (handling === "visit") this.#visit(value);
      else if (handling === "moment") this.#parts.push(this.#nowMs - Number(value) > LAG_MS_MAX ? "before" : "now");
      else if (handling === "connections") this.#connections(value as Map<unknown, unknown>);
      else if (handling !== "ignore") this.#number(handling.kind, value);
    }
    this.#parts.push("}");
  }

  /** Visits a metadata image or one of its partitions. */
  #image(image: object): void {
    const parts = partsOf(image);
    const known = this.#seen.get(parts);
    if (known !== undefined) {
      this.#parts.push(`@${known}`);
      return;
    }
    this.#seen.set(parts, this.#seen.size);
    for (const part of parts) {
      if (typeof part === "string") this.#parts.push(part);
      else this.#number(part.kind, part.value);
    }
  }

  /** Visits a map from node to incarnation. */
  #connections(connected: Map<unknown, unknown>): void {
    for (const node of [...connected.keys()].sort()) {
      this.#parts.push(String(node));
      this.#number("process", connected.get(node));
    }
  }

  #log(log: MemoryPartitionLog): void {
    this.#parts.push(log.state, String(log.logStartOffset));
    for (const batches of [log.batches, log.durableBatches]) {
      this.#parts.push("|");
      for (const { maxTimestamp, leaderEpoch } of batches) {
        this.#parts.push(String(maxTimestamp));
        this.#number("leader epoch", leaderEpoch);
      }
    }
    this.#parts.push(...log.pending);
  }

  /** The batch headers suffice: offset, epoch and a checksum of the rest. */
  #batches(bytes: Uint8Array): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    for (let at = 0; at < bytes.byteLength; at += 12 + view.getInt32(at + 8)) {
      this.#parts.push(String(view.getUint32(at + 4)), String(view.getUint32(at + 17)));
      this.#number("leader epoch", view.getInt32(at + 12));
    }
  }

  #number(kind: Kind, given: unknown): void {
    const value = typeof given === "string" ? Number.parseInt(given, 16) : given;
    if (typeof value !== "number" || value < 0) {
      this.#parts.push(String(value));
      return;
    }
    const group = kind === "session" ? `session ${Math.floor(value / SESSIONS_PER_PROCESS)}` : kind;
    const known = this.#numbers.getOrInsertComputed(group, () => new Set());
    known.add(value);
    this.#parts.push({ kind, group, value });
  }
}

/** An identifier that has not been normalized yet. */
interface RawId {
  readonly kind: Kind;
  /** Identifiers in the same group are compared with each other. */
  readonly group: string;
  readonly value: number;
}
