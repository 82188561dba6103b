import { z } from "zod";
import { clientSettingsOf } from "../../client-settings.ts";
import type { DecodedRecord, TopicOptions } from "../../types.ts";
import { invalid } from "../control-error.ts";
import { Controls } from "../controls.ts";
import type { Testbed } from "../testbed.ts";
import { withRawFields } from "./json-records.ts";

/** Takes the named arguments of a parsed JSON body. */
export type ControlFunction = (values: unknown) => unknown;

const text = z.string();
const number = z.number();
const config = z.union([text, number, z.boolean()]);
/** Text, or bytes as `{"base64": "…"}`. */
const content = z.union([
  text,
  z.strictObject({ base64: z.base64() }).transform(({ base64 }) => Buffer.from(base64, "base64")),
]);
const record = z.union([
  text,
  z.strictObject({
    key: content.nullish(),
    value: content.nullish(),
    headers: z.record(text, z.union([content.nullable(), z.array(content.nullable())])).optional(),
    partition: number.optional(),
    timestamp: number.optional(),
  }),
]);
const topic = {
  name: text,
  partitions: number.optional(),
  replicationFactor: number.optional(),
  configs: z.record(text, config).optional(),
  records: z.array(record).optional(),
};
const read = {
  topic: text,
  isolationLevel: text.optional(),
  decode: z.union([z.boolean(), text]).optional(),
  logicalTypes: z.boolean().optional(),
  raw: z.boolean().optional(),
};
const filter = { topic: text.optional(), clientId: text.optional() };
/** Selects the requests that a fault affects. `times` also accepts "all", because JSON cannot represent Infinity. */
const which = {
  ...filter,
  times: z.union([number, z.literal("all").transform(() => Number.POSITIVE_INFINITY)]).optional(),
};

/** Returns the controls that tests can call over HTTP, keyed by their names in the Node.js API. */
export function controlFunctions(testbed: Testbed, nodeId: number): ReadonlyMap<string, ControlFunction> {
  const kafka = new Controls(testbed);
  const functions = new Map<string, ControlFunction>([
    ["createTopic", validated(topic, (options) => kafka.createTopic(options as TopicOptions))],
    [
      "produce",
      validated({ topic: text, records: z.array(record) }, (each) => kafka.produce(each.topic, each.records as never)),
    ],
    [
      "records",
      validated(read, async ({ topic: name, raw, ...rest }) => shown(await kafka.records(name, rest as never), raw)),
    ],
    [
      "untilRecords",
      validated(
        { ...read, count: number, timeoutMs: number.optional() },
        async ({ topic: name, count, raw, ...rest }) =>
          shown(await kafka.untilRecords(name, count, rest as never), raw),
      ),
    ],
    ["deleteTopic", validated({ topic: text }, (each) => kafka.deleteTopic(each.topic))],
    ["emptyTopic", validated({ topic: text }, (each) => kafka.emptyTopic(each.topic))],
    ["compactTopic", validated({ topic: text }, (each) => kafka.compactTopic(each.topic))],
    [
      "configureGroup",
      validated({ group: text, configs: z.record(text, config) }, (each) =>
        kafka.configureGroup(each.group, each.configs),
      ),
    ],
    [
      "failNext",
      validated({ api: text, error: z.union([text, number]), ...which }, ({ api, error, ...rest }) =>
        kafka.failNext(api, error, rest as never),
      ),
    ],
    [
      "delayNext",
      validated({ api: text, delayMs: number, ...which }, ({ api, delayMs, ...rest }) =>
        kafka.delayNext(api, delayMs, rest as never),
      ),
    ],
    [
      "disconnectNext",
      validated({ api: text, ...which }, ({ api, ...rest }) => kafka.disconnectNext(api, rest as never)),
    ],
    [
      "dropNextResponse",
      validated({ api: text, ...which }, ({ api, ...rest }) => kafka.dropNextResponse(api, rest as never)),
    ],
    ["resetFaults", validated({}, () => kafka.resetFaults())],
    ["advanceTime", validated({ ms: number }, ({ ms }) => kafka.advanceTime(ms))],
    [
      "untilConsumed",
      validated({ group: text, topic: text.optional(), timeoutMs: number.optional() }, ({ group, ...rest }) =>
        kafka.untilConsumed(group, rest as never),
      ),
    ],
    [
      "requests",
      validated({ api: text.optional(), ...filter }, (each) =>
        kafka.requests(each as never).map((request) => ({ ...request, body: request.body })),
      ),
    ],
    ["pause", validated({ nodeId: number.default(nodeId) }, (each) => testbed.nodes.pause(each.nodeId))],
    ["resume", validated({ nodeId: number.default(nodeId) }, (each) => testbed.nodes.resume(each.nodeId))],
    ["schemaRegistryUrl", validated({}, () => testbed.nodes.registry?.url ?? "")],
    ["clientSettings", validated({}, () => clientSettingsOf(testbed.nodes.addresses, testbed.security))],
  ]);
  return functions;
}

function shown(records: DecodedRecord[], raw = false): DecodedRecord[] {
  return raw ? records.map(withRawFields) : records;
}

/**
 * Wraps a control with argument validation. The wrapper throws a ControlError that names the first invalid argument.
 */
function validated<Shape extends z.ZodRawShape>(
  shape: Shape,
  call: (values: z.output<z.ZodObject<Shape, z.core.$strict>>) => unknown,
): ControlFunction {
  const schema = z.strictObject(shape);
  return (values) => {
    const parsed = schema.safeParse(values);
    if (parsed.success) return call(parsed.data);
    const { path, message } = parsed.error.issues[0]!;
    throw invalid([path.join("."), message].filter((part) => part !== "").join(": "));
  };
}
