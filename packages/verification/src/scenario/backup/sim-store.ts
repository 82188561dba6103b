import type { ObjectStore } from "@chronik/backup";
import type { Timers } from "@chronik/broker";
import { crc32c } from "@chronik/crc32c";
import type { EventQueue } from "@chronik/simulator/internal";
import type { SeededRandom } from "@chronik/wal/testing";
import { demand } from "../../invariants/index.ts";
import type { BackupKnobs } from "../plan.ts";

/** Maximum delay of a request that takes effect after its caller has given up, and the age of a stale listing. */
const LATE_MS = 800;
const URL = "sim://bucket";
const FAULTS = ["fails", "losesResponse", "hangs", "landsLate", "repeats", "isWrong"] as const;

type Fault = (typeof FAULTS)[number];

/** A bucket whose requests are slow, fail, hang, take effect late or twice, and return stale or corrupt data. */
export class SimStore {
  readonly objects = new Map<string, { readonly bytes: Uint8Array; readonly sinceMs: number }>();
  /** The keys that have ever been deleted. A late write may bring one back. */
  readonly deleted = new Set<string>();
  readonly #knobs: BackupKnobs;
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  #faultPercent: number;
  #outage = { fromMs: 0, untilMs: 0, fault: "fails" as Fault };
  #hasOutages: boolean;

  constructor(knobs: BackupKnobs, queue: EventQueue, random: SeededRandom) {
    this.#knobs = knobs;
    this.#queue = queue;
    this.#random = random;
    this.#faultPercent = knobs.faultPercent;
    this.#hasOutages = knobs.outageMs > 0;
  }

  heal(): void {
    this.#faultPercent = 0;
    this.#hasOutages = false;
  }

  /** Returns the store as one process sees it. Its requests take effect even if the process dies. */
  client(timers: Timers, faultPercent?: number, prefix = ""): ObjectStore {
    const send = <Result>(effect: (isWrong: boolean) => Result, done: (result: Result | Error) => void) => {
      const fault = this.#draw(faultPercent ?? this.#faultPercent);
      const delayMs = this.#random.below(2 * this.#knobs.latencyMs) + 1;
      let result: Result | Error = new Error("the request has failed");
      const apply = () => {
        const value = effect(fault === "isWrong");
        if (fault !== "losesResponse") result = value;
      };
      if (fault === "landsLate" || fault === "repeats") {
        this.#queue.after(delayMs + 2 + this.#random.below(LATE_MS), () => effect(false));
      }
      if (fault !== "fails" && fault !== "hangs" && fault !== "landsLate") this.#queue.after(delayMs / 2, apply);
      const timer = fault === "hangs" ? null : timers.set(delayMs, () => done(result));
      return () => timer?.cancel();
    };
    const requireWritable = (key: string) =>
      demand(prefix === "" || key.startsWith("holds/"), "a node changes the backup that it borrows from", () => key);
    return {
      url: `${URL}/${prefix}`.slice(0, -1),
      open: (location) => this.client(timers, faultPercent, `${decodeURI(location.slice(URL.length + 1))}/`),
      put: (key, { chunks, crc }, done) => {
        const bytes = new Uint8Array(Buffer.concat(chunks));
        demand(crc === undefined || crc === crc32c(bytes), "an object is uploaded with a wrong checksum", () => key);
        // The real store moves the buffers to its thread.
        for (const { buffer } of chunks) new Uint8Array(buffer).fill(0);
        requireWritable(key);
        return send(() => this.#put(prefix + key, bytes), done);
      },
      get: (key, range, done) =>
        send((isWrong) => {
          const stored = this.objects.get(prefix + key)?.bytes;
          const bytes = stored?.slice(range?.position, range === null ? undefined : range.position + range.size);
          if (isWrong && bytes?.length) bytes[this.#random.below(bytes.length)]! ^= 1;
          return bytes ?? null;
        }, done),
      free: (bytes) => bytes.fill(0),
      list: (directory, { after, limit }, done) =>
        send((isStale) => {
          const asOfMs = this.#queue.nowMs - (isStale ? LATE_MS : 0);
          const listed = [...this.objects].filter(
            ([key, { sinceMs }]) => key.startsWith(prefix + directory) && sinceMs <= asOfMs,
          );
          const keys = listed.map(([key]) => key.slice(prefix.length)).filter((key) => key > after);
          return keys.sort().slice(0, limit);
        }, done),
      delete: (key, done) => {
        requireWritable(key);
        return send(() => {
          this.objects.delete(prefix + key);
          this.deleted.add(prefix + key);
          return null;
        }, done);
      },
    };
  }

  #put(key: string, bytes: Uint8Array): null {
    const stored = this.objects.get(key)?.bytes;
    demand(stored === undefined || Buffer.compare(stored, bytes) === 0, "an object is overwritten", () => key);
    if (stored === undefined) this.objects.set(key, { bytes, sinceMs: this.#queue.nowMs });
    return null;
  }

  #draw(faultPercent: number): Fault | null {
    const random = this.#random;
    const { nowMs } = this.#queue;
    const { outageMs } = this.#knobs;
    if (this.#hasOutages && nowMs >= this.#outage.untilMs) {
      const fromMs = nowMs + random.below(4 * outageMs);
      this.#outage = { fromMs, untilMs: fromMs + random.below(2 * outageMs), fault: random.pick(["fails", "hangs"]) };
    }
    if (this.#hasOutages && nowMs >= this.#outage.fromMs) return this.#outage.fault;
    return random.below(100) < faultPercent ? random.pick(FAULTS) : null;
  }
}
