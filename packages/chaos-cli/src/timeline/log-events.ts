import { eventText, type ReportedEvent } from "@chronik/console/timeline/reported-events";

type Fields = Readonly<Record<string, string>>;

/** Maps a log message prefix to a timeline event: its kind, the affected node, and the state that begins or ends. */
interface Line {
  readonly begins: string;
  readonly kind: ReportedEvent["kind"];
  readonly phase?: ReportedEvent["phase"];
  /** The field that names the affected node. Defaults to the node that wrote the log. */
  readonly node?: string;
}

const LINES: readonly Line[] = [
  { begins: "startup 7/7", kind: "process", phase: "ends" },
  { begins: "fatal ", kind: "process" },
  { begins: "controller election", kind: "election", node: "leader" },
  { begins: "leader changed", kind: "leader", node: "leader" },
  { begins: "partition offline", kind: "leader", node: "previousLeader" },
  { begins: "unclean leader election", kind: "leader" },
  { begins: "ISR shrunk", kind: "isr", node: "removed" },
  { begins: "ISR expanded", kind: "isr", node: "added" },
  { begins: "node fenced", kind: "fencing", phase: "begins", node: "node" },
  { begins: "node unfenced", kind: "fencing", phase: "ends", node: "node" },
  { begins: "replica offline", kind: "disk", node: "node" },
  { begins: "replica online", kind: "disk", node: "node" },
  { begins: "replica taken offline", kind: "disk" },
  { begins: "the disk is full", kind: "disk", phase: "begins" },
  { begins: "the disk has free space again", kind: "disk", phase: "ends" },
  { begins: "the controller was paused", kind: "stall" },
];

const LOG_LINE = /^(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d\.\d{3}) [A-Z]+ +(.*)$/;
const FIELD = / ([A-Za-z]+)=("(?:[^"\\]|\\.)*"|[^\s"]\S*)/g;

/** Extracts timeline events from a node's log. Ignores unrelated lines and those not in the text format. */
export function eventsOfLog(log: string, nodeId: number): ReportedEvent[] {
  return log.split("\n").flatMap((text) => {
    const [, date, time, rest = ""] = LOG_LINE.exec(text) ?? [];
    const line = LINES.find(({ begins }) => rest.startsWith(begins));
    if (line === undefined) return [];
    const { message, fields } = partsOf(rest);
    const event = { atMs: Date.parse(`${date}T${time}Z`), kind: line.kind, phase: line.phase };
    return [{ ...event, node: nodeOf(line, message, fields, nodeId), text: textOf(line, message, fields) }];
  });
}

/** Returns the affected node, or null for a summary of suppressed lines. */
function nodeOf({ node: name }: Line, message: string, fields: Fields, nodeId: number): number | null {
  if (name === undefined) return nodeId;
  if (/: and \d+ more$/.test(message)) return null;
  // If several nodes are listed, the first one gets the event.
  const node = Number.parseInt(fields[name] ?? "", 10);
  return Number.isNaN(node) ? nodeId : node;
}

/** Each node logs its own role. The text names only the controller and term, so that the nodes' events can be merged. */
function textOf({ kind }: Line, message: string, { role, ...fields }: Fields): string {
  if (kind !== "election") return eventText(message, fields);
  const { term, leader } = fields;
  return leader === "null" ? `has no controller: term=${term}` : `became the controller: term=${term}`;
}

function partsOf(text: string): { message: string; fields: Fields } {
  const found = [...text.matchAll(FIELD)];
  const fields = found.map(([, name, value]) => [name!, value!.startsWith('"') ? unquoted(value!) : value!] as const);
  return { message: text.slice(0, found[0]?.index), fields: Object.fromEntries(fields) };
}

function unquoted(text: string): string {
  try {
    return String(JSON.parse(text));
  } catch {
    return text;
  }
}
