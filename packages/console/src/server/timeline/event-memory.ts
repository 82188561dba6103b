import type { Clock, ClusterEvent, LogFields } from "@chronik/broker";
import { byTime, eventText, type ReportedEvent, withEnds } from "../../timeline/reported-events.ts";
import type { TimelineEvent, TimelineKind } from "../../timeline/timeline.ts";
import { burstSentence, eventSentence } from "./event-sentence.ts";

/** A limit per kind, so that a night of ISR changes does not evict earlier elections. */
export const EVENTS_PER_KIND_MAX = 2000;
/**
 * Events with the same message and node within {@link BURST_MS} are kept up to this number. The rest are only counted.
 */
export const EVENTS_PER_BURST_MAX = 100;
export const BURST_MS = 10_000;

export interface NodeEvent extends Omit<ClusterEvent, "kind" | "message" | "fields"> {
  readonly kind: TimelineKind;
  readonly fields?: () => LogFields;
  /** A constant text. Values that vary belong in the fields. */
  readonly message: string;
  /** The duration of an event that ends now. Default: the event starts now. */
  readonly lastedMs?: number;
}

type StoredEvent = { -readonly [Name in keyof ReportedEvent]: ReportedEvent[Name] } & {
  /** If set, this entry summarizes that many events, and its text is their message. */
  counted?: number;
  /** The topic that its text names. */
  topic?: string | undefined;
};

interface Burst {
  readonly fromMs: number;
  count: number;
  rest: StoredEvent | null;
}

/** A bounded in-memory history of the cluster's events, kept by each node. */
export class EventMemory {
  readonly #clock: Clock;
  readonly #kinds = new Map<TimelineKind, StoredEvent[]>();
  /** Keyed by message and node, both of which have few values. */
  readonly #bursts = new Map<string, Map<number | null, Burst>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add({ kind, node, phase, message, fields, lastedMs }: NodeEvent): void {
    const nowMs = this.#clock.nowMs();
    const burst = this.#burstOf(message, node, nowMs);
    burst.count++;
    if (burst.count > EVENTS_PER_BURST_MAX && phase === undefined) {
      burst.rest ??= this.#keep({ atMs: nowMs, node, kind, text: message, counted: 0 });
      burst.rest.counted!++;
      burst.rest.endMs = nowMs;
      return;
    }
    const values = fields?.();
    const text = eventText(message, values);
    const sentence = eventSentence(node, message, values);
    const topic = topicOf(values);
    const interval = lastedMs === undefined ? {} : { atMs: nowMs - Math.round(lastedMs), endMs: nowMs };
    this.#keep({ atMs: nowMs, node, kind, text, sentence, topic, ...(phase !== undefined && { phase }), ...interval });
  }

  /**
   * Returns the events that overlap a time range, oldest first.
   *
   * @param visibleTopics If given, events that name any other topic are left out.
   */
  between(fromMs: number, toMs: number, visibleTopics?: ReadonlySet<string>): TimelineEvent[] {
    const isVisible = ({ topic }: StoredEvent) => topic === undefined || (visibleTopics?.has(topic) ?? true);
    const visible = [...this.#kinds.values()].flat().filter(isVisible);
    const all = visible.map(({ counted, topic: _topic, ...event }): ReportedEvent => {
      if (counted === undefined) return event;
      const sentence = burstSentence(event.node, event.text, counted);
      return { ...event, text: `${event.text}: and ${counted} more`, sentence, count: counted };
    });
    all.sort(byTime);
    const events = withEnds(all, Math.max(toMs, this.#clock.nowMs()));
    return events.filter(({ atMs, endMs = atMs }) => atMs < toMs && endMs >= fromMs);
  }

  #burstOf(message: string, node: number | null, nowMs: number): Burst {
    const byNode = this.#bursts.getOrInsertComputed(message, () => new Map());
    const known = byNode.get(node);
    if (known !== undefined && Math.abs(nowMs - known.fromMs) < BURST_MS) return known;
    const burst = { fromMs: nowMs, count: 0, rest: null };
    byNode.set(node, burst);
    return burst;
  }

  #keep(event: StoredEvent): StoredEvent {
    const events = this.#kinds.getOrInsert(event.kind, []);
    events.push(event);
    // Evict in bulk to amortize the cost of shifting the array.
    if (events.length >= EVENTS_PER_KIND_MAX * 1.25) events.splice(0, events.length - EVENTS_PER_KIND_MAX);
    return event;
  }
}

/** Events name a topic as the log does, in the field `topic` or `topicPartition`. */
function topicOf({ topic, topicPartition }: LogFields = {}): string | undefined {
  if (topic !== undefined) return String(topic);
  return topicPartition === undefined ? undefined : String(topicPartition).replace(/-\d+$/, "");
}
