import type { SeededRandom } from "@chronik/testkit";
import type { TraceEvent, TraceMessage } from "../../../packages/raft-core/src/index.ts";

type Trace = readonly TraceEvent[];

/** A change that makes a trace invalid. */
export interface Mutation {
  readonly name: string;
  /** Whether applying it to this line gives a trace that no run could have produced. */
  applies(event: TraceEvent, trace: Trace, at: number): boolean;
  /** The replacement lines. Empty if the line is dropped. */
  change(event: TraceEvent): Trace;
}

/** A server id that is in no group. */
const UNKNOWN_SERVER = "9";

/** Mutations of every kind of line and every field. Each must be rejected wherever it is applied. */
export const MUTATIONS: readonly Mutation[] = [
  ...(
    [
      ["term + 1", ({ term }) => ({ term: term + 1 })],
      ["term - 1", ({ term }) => ({ term: term - 1 })],
      ["another vote", () => ({ vote: UNKNOWN_SERVER })],
      ["commit + 1", ({ commit }) => ({ commit: commit + 1 })],
      ["commit - 1", ({ commit }) => ({ commit: commit - 1 })],
    ] as [string, (state: TraceEvent["state"]) => Partial<TraceEvent["state"]>][]
  ).map(([name, change]) =>
    replaced(`state: ${name}`, hasNextLine, (event) => ({
      ...event,
      state: { ...event.state, ...change(event.state) },
    })),
  ),
  replaced("role", hasNextLine, (event) => ({
    ...event,
    role: event.role === "StateLeader" ? "StateFollower" : "StateLeader",
  })),
  replaced("log + 1", hasNextLine, (event) => ({ ...event, log: event.log + 1 })),
  replaced("log - 1", hasNextLine, (event) => ({ ...event, log: event.log - 1 })),
  replaced("conf: one voter fewer", hasNextLine, (event) => ({
    ...event,
    conf: [event.conf[0].slice(1), event.conf[1]],
  })),
  replaced("conf: joint", hasNextLine, (event) => ({ ...event, conf: [event.conf[0], [UNKNOWN_SERVER]] })),
  replaced("changed: another member", is("ChangeConf"), (event) => ({
    ...event,
    prop: { cc: { ...event.prop!.cc!, newconf: [...event.prop!.cc!.newconf, UNKNOWN_SERVER] } },
  })),
  replaced("applied: another learner", is("ApplyConfChange"), (event) => ({
    ...event,
    prop: { cc: { ...event.prop!.cc!, learners: [...event.prop!.cc!.learners, UNKNOWN_SERVER] } },
  })),
  replaced("written: more than there was", is("Persisted"), (event) => ({ ...event, prop: { writes: 1_000 } })),
  replaced(
    "nid",
    (event) => event.state.term > 0,
    (event) => ({ ...event, nid: UNKNOWN_SERVER }),
  ),
  replaced("an election that was not won", is("BecomeCandidate"), (event) => ({
    ...event,
    name: "BecomeLeader",
    role: "StateLeader",
  })),
  received("from", [], () => ({ from: UNKNOWN_SERVER })),
  received("to", [], () => ({ to: UNKNOWN_SERVER })),
  received("term + 1", [], ({ term }) => ({ term: term + 1 })),
  received("term - 1", [], ({ term }) => ({ term: term - 1 })),
  received("an inverted vote", ["MsgVoteResp"], ({ reject }) => ({ reject: !reject })),
  received("a candidate's last index", ["MsgVote"], ({ index }) => ({ index: index + 1 })),
  received("a candidate's last term", ["MsgVote"], ({ logTerm }) => ({ logTerm: logTerm + 1 })),
  received("the index before an append", ["MsgApp"], ({ index }) => ({ index: index + 1 })),
  received("the term before an append", ["MsgApp"], ({ logTerm }) => ({ logTerm: logTerm + 1 })),
  received("the length of an append", ["MsgApp"], ({ entries }) => ({ entries: entries + 1 })),
  received("an append's commit", ["MsgApp"], ({ commit }) => ({ commit: commit + 1 })),
  received("an inverted acknowledgment", ["MsgAppResp"], ({ reject }) => ({ reject: !reject })),
  received("an acknowledged index", ["MsgAppResp"], ({ index }) => ({ index: index + 1 })),
  received("a hint", ["MsgAppResp"], ({ rejectHint }) => ({ rejectHint: rejectHint + 1 })),
  received("a heartbeat's commit", ["MsgHeartbeat"], ({ commit }) => ({ commit: commit + 1 })),
  received("the end of a snapshot", ["MsgSnap"], ({ entries }) => ({ entries: entries + 1 })),
  replaced("sent: an inverted vote", is("SendRequestVoteResponse"), (event) => ({
    ...event,
    msg: { ...event.msg!, reject: !event.msg!.reject },
  })),
  replaced("sent: a candidate's last index", is("SendRequestVoteRequest"), (event) => ({
    ...event,
    msg: { ...event.msg!, index: event.msg!.index + 1 },
  })),
  ...(["BecomeCandidate", "BecomeLeader", "Commit", "Replicate"] as const).flatMap((name) => [
    { name: `dropped: ${name}`, applies: both(is(name), hasNextLine), change: () => [] },
    { name: `twice: ${name}`, applies: is(name), change: (event: TraceEvent) => [event, event] },
  ]),
  { name: "dropped: a received append", applies: both(is("ReceiveAppendEntriesRequest"), growsLog), change: () => [] },
  { name: "dropped: a change of members", applies: both(is("ChangeConf"), hasNextLine), change: () => [] },
  { name: "dropped: a write", applies: isWriteThatIsPersisted, change: () => [] },
];

/** A mutation must be detected within this many lines. */
const WINDOW = 40;

/** Returns the replacement for the trace from the zero-based line `at`, or undefined if the mutation fits no line. */
export function mutate(
  trace: Trace,
  mutation: Mutation,
  random: SeededRandom,
): { at: number; events: Trace } | undefined {
  const window = (at: number) => trace.slice(0, at + WINDOW);
  const fits = [...trace.keys()].filter((at) => mutation.applies(trace[at]!, window(at), at));
  if (fits.length === 0) return undefined;
  const at = random.pick(fits);
  return { at, events: [...mutation.change(trace[at]!), ...window(at).slice(at + 1)] };
}

function replaced(name: string, applies: Mutation["applies"], change: (event: TraceEvent) => TraceEvent): Mutation {
  return { name, applies, change: (event) => [change(event)] };
}

/** A mutation in which a message arrives that was never sent. An empty `types` matches any type. */
function received(
  name: string,
  types: readonly TraceMessage["type"][],
  change: (msg: TraceMessage) => Partial<TraceMessage>,
): Mutation {
  const changed = (event: TraceEvent) => ({ ...event, msg: { ...event.msg!, ...change(event.msg!) } });
  const applies: Mutation["applies"] = (event, trace) => {
    if (!event.name.startsWith("Receive") || (types.length > 0 && !types.includes(event.msg!.type))) return false;
    const text = JSON.stringify(changed(event).msg);
    return trace.every(({ name: other, msg }) => !other.startsWith("Send") || JSON.stringify(msg) !== text);
  };
  return replaced(`received: ${name}`, applies, changed);
}

function is(name: TraceEvent["name"]): Mutation["applies"] {
  return (event) => event.name === name;
}

function both(a: Mutation["applies"], b: Mutation["applies"]): Mutation["applies"] {
  return (event, trace, at) => a(event, trace, at) && b(event, trace, at);
}

/** Returns the node's next line, which must agree with this one, or undefined if the node restarts first. */
function nextOf({ nid }: TraceEvent, trace: Trace, at: number): TraceEvent | undefined {
  const next = trace.find((event, index) => index > at && event.nid === nid);
  return next?.name === "InitState" ? undefined : next;
}

function hasNextLine(event: TraceEvent, trace: Trace, at: number): boolean {
  return event.name !== "InitState" && nextOf(event, trace, at) !== undefined;
}

function growsLog(event: TraceEvent, trace: Trace, at: number): boolean {
  return (nextOf(event, trace, at)?.log ?? 0) > event.log;
}

/**
 * Whether all of the node's writes become durable before its next crash, so that dropping this one makes a later line
 * persist too many.
 */
function isWriteThatIsPersisted(event: TraceEvent, trace: Trace, at: number): boolean {
  if (event.name !== "Ready" || event.prop?.writes !== 1) return false;
  let waiting = 0;
  for (const [index, { nid, name, prop }] of trace.entries()) {
    if (nid !== event.nid) continue;
    if (name === "InitState") {
      if (index > at) return false;
      waiting = 0;
    }
    if (name === "Ready") waiting += prop?.writes ?? 0;
    if (name === "Persisted") waiting -= prop?.writes ?? 0;
    if (index > at && waiting === 0) return true;
  }
  return false;
}
