/** Validates the options of `simulate` and applies their defaults. */
import { inspect } from "node:util";
import { nearestName } from "@chronik/kafka-protocol/internal";
import { FAULT_KINDS, type FaultKind } from "./fault-plan.ts";
import type {
  HttpHandler,
  InputRecord,
  PostgresOptions,
  ProcessFunction,
  ProcessOptions,
  SimulationOptions,
  TopicOptions,
} from "./types.ts";

export interface Settings extends Required<Pick<SimulationOptions, "check" | "store" | "beforeRun" | Limit>> {
  readonly postgres: PostgresOptions | undefined;
  readonly http: readonly { readonly url: URL; readonly handler: HttpHandler }[];
  readonly topics: readonly ({ readonly name: string } & Required<TopicOptions>)[];
  readonly instances: readonly Instance[];
  readonly seeds: readonly number[];
  readonly faultKinds: readonly FaultKind[];
  readonly timeline: string | undefined;
  readonly signal: AbortSignal | undefined;
}

/** One copy of a process. */
export interface Instance {
  readonly name: string;
  readonly run: ProcessFunction;
  readonly hasFaults: boolean;
  readonly gracePeriodMs: number;
}

const LIMITS = { durationMs: 5000, settleMs: 120_000, stableMs: 3000, maxEvents: 1_000_000 };
/** As in Kubernetes. */
const GRACE_PERIOD_MS = 30_000;
type Limit = keyof typeof LIMITS;

const OPTIONS = [
  "topics",
  "processes",
  "check",
  "store",
  "postgres",
  "http",
  "beforeRun",
  "seeds",
  "faults",
  "timeline",
  "signal",
];

const SCHEMA_VALIDATION = ["confluent.key.schema.validation", "confluent.value.schema.validation"];

/** @throws TypeError */
export function settingsOf(options: SimulationOptions): Settings {
  checkNames("the options", options, [...OPTIONS, ...Object.keys(LIMITS)]);
  const { topics = {}, processes, check, store = {}, seeds = 100, faults = {}, timeline, signal } = options;
  expect(typeof check === "function", "check", "a function that throws if the result is wrong", check);
  expect(isObject(store), "store", "an object of keys and values", store);
  expect(timeline === undefined || typeof timeline === "string", "timeline", "the path of an HTML file", timeline);
  expect(signal === undefined || typeof signal?.aborted === "boolean", "signal", "an AbortSignal", signal);
  const { postgres, http = {}, beforeRun = () => {} } = options;
  expect(typeof beforeRun === "function", "beforeRun", "a function", beforeRun);
  if (postgres !== undefined) checkPostgres(postgres);
  const handlers = handlersOf(http);
  const limit = (name: Limit) => positive(name, options[name] ?? LIMITS[name]);
  return {
    topics: topicsOf(topics),
    instances: instancesOf(processes),
    check,
    store,
    seeds: seedsOf(seeds),
    postgres,
    http: handlers,
    beforeRun,
    faultKinds: possibleKinds(faults, { database: postgres !== undefined, http: handlers.length > 0 }),
    durationMs: limit("durationMs"),
    settleMs: limit("settleMs"),
    stableMs: limit("stableMs"),
    maxEvents: limit("maxEvents"),
    timeline,
    signal,
  };
}

function checkPostgres(postgres: PostgresOptions): void {
  checkNames("postgres", postgres, ["setup", "databases"]);
  checkSetup("postgres.setup", postgres.setup);
  const { databases = {} } = postgres;
  expect(isObject(databases), "postgres.databases", "an object such as { orders: { setup }, billing: {} }", databases);
  for (const [name, database] of Object.entries(databases)) {
    if (name === "postgres") {
      throw new TypeError("postgres.databases.postgres is the default database; move its setup to postgres.setup");
    }
    checkNames(`postgres.databases.${name}`, database, ["setup"]);
    checkSetup(`postgres.databases.${name}.setup`, database.setup);
  }
}

function checkSetup(path: string, setup: PostgresOptions["setup"]): void {
  const isValid = ["undefined", "string", "function"].includes(typeof setup);
  expect(isValid, path, "SQL text or a function that runs migrations", setup);
  const isPath = typeof setup === "string" && /^\S*[./]\S*$/.test(setup);
  expect(!isPath, path, "SQL text, not a path; read the file with readFileSync()", setup);
}

function handlersOf(http: NonNullable<SimulationOptions["http"]>): Settings["http"] {
  expect(isObject(http), "http", 'an object such as { "https://api.example.com": handler }', http);
  const origins = new Set<string>();
  return Object.entries(http).map(([origin, handler]) => {
    const url = /^https?:\/\//.test(origin) && URL.canParse(origin) ? new URL(origin) : null;
    expect(
      url?.href === `${url?.origin}/`,
      "a key of http",
      "an origin without a path, such as https://api.example.com",
      origin,
    );
    expect(typeof handler === "function", `http["${origin}"]`, "a function from a Request to a Response", handler);
    if (origins.has(url!.origin)) throw new TypeError(`http has two handlers for ${url!.origin}; remove one`);
    origins.add(url!.origin);
    return { url: url!, handler };
  });
}

/** Drops the kinds whose dependency is absent. Asking for one is a mistake, which would test less than it says. */
function possibleKinds(
  faults: NonNullable<SimulationOptions["faults"]>,
  has: { readonly database: boolean; readonly http: boolean },
): FaultKind[] {
  return faultKindsOf(faults).filter((kind) => {
    const [isPossible, option] = kind.startsWith("http")
      ? [has.http, "http"]
      : [has.database || !kind.startsWith("database"), "postgres"];
    const isNamed = isList(faults) || (typeof faults === "object" && faults[kind] === true);
    if (!isPossible && isNamed) throw new TypeError(`the fault ${kind} needs the option ${option}`);
    return isPossible;
  });
}

function topicsOf(topics: NonNullable<SimulationOptions["topics"]>): Settings["topics"] {
  expect(isObject(topics), "topics", "an object such as { orders: { partitions: 3 } }", topics);
  return Object.entries(topics).map(([name, topic]) => {
    const path = `topics.${name}`;
    checkNames(path, topic, ["partitions", "configs", "input"]);
    const { partitions = 3, configs = {}, input = [] } = topic;
    expect(isObject(configs), `${path}.configs`, "an object of names and values", configs);
    for (const config of SCHEMA_VALIDATION) {
      const expected = "false, because the simulated brokers do not validate schema ids";
      expect(!/^\s*true\s*$/i.test(`${configs[config]}`), `${path}.configs["${config}"]`, expected, configs[config]);
    }
    if (typeof input !== "function") checkInput(name, input);
    return { name, partitions: positive(`${path}.partitions`, partitions), configs, input };
  });
}

/** @throws TypeError */
export function checkInput(topic: string, input: readonly InputRecord[]): void {
  expect(Array.isArray(input), `topics.${topic}.input`, "an array of records, or a function that returns one", input);
  const isData = (data: unknown) => data === null || typeof data === "string" || ArrayBuffer.isView(data);
  for (const [index, record] of input.entries()) {
    const path = `topics.${topic}.input[${index}]`;
    checkNames(path, record, ["key", "value", "headers"]);
    const { key = null, value, headers = {} } = record;
    expect(isData(key), `${path}.key`, "a string, bytes or null", key);
    expect(isData(value), `${path}.value`, "a string, bytes or null (use JSON.stringify for objects)", value);
    const hasHeaders = isObject(headers) && Object.values(headers).every(isData);
    expect(hasHeaders, `${path}.headers`, "an object of strings or bytes", headers);
  }
}

function instancesOf(processes: SimulationOptions["processes"]): Instance[] {
  const isValid = isObject(processes) && Object.keys(processes).length > 0;
  expect(isValid, "processes", "an object with at least one process, such as { billing: startBilling }", processes);
  return Object.entries(processes).flatMap(([name, process]) => {
    const path = `processes.${name}`;
    const isGiven = typeof process === "function" || (isObject(process) && !("then" in process));
    expect(isGiven, path, "a function that starts the process; do not call it yourself", process);
    const options: ProcessOptions = typeof process === "function" ? { run: process } : process;
    checkNames(path, options, ["run", "instances", "faults", "gracePeriodMs"]);
    const { run, instances = 1, faults = true } = options;
    expect(typeof run === "function", `${path}.run`, "a function that starts the process", run);
    expect(typeof faults === "boolean", `${path}.faults`, "true or false", faults);
    const length = positive(`${path}.instances`, instances);
    const gracePeriodMs = positive(`${path}.gracePeriodMs`, options.gracePeriodMs ?? GRACE_PERIOD_MS);
    return Array.from({ length }, (_, index) => ({
      name: `${name}-${index + 1}`,
      run,
      hasFaults: faults,
      gracePeriodMs,
    }));
  });
}

function seedsOf(seeds: number | readonly number[]): readonly number[] {
  if (!Array.isArray(seeds)) return Array.from({ length: positive("seeds", seeds) }, (_, index) => index + 1);
  expect(seeds.length > 0, "seeds", "a number or a list with at least one seed", seeds);
  return seeds.map((seed, index) => positive(`seeds[${index}]`, seed));
}

function faultKindsOf(faults: NonNullable<SimulationOptions["faults"]>): readonly FaultKind[] {
  if (faults === false) return [];
  if (isList(faults)) {
    checkNames("faults", Object.fromEntries(faults.map((kind) => [kind, true])), FAULT_KINDS);
    return FAULT_KINDS.filter((kind) => faults.includes(kind));
  }
  expect(isObject(faults), "faults", "false, a list of kinds, or an object such as { processPauses: false }", faults);
  checkNames("faults", faults, FAULT_KINDS);
  return FAULT_KINDS.filter((kind) => {
    // Without a handler, SIGTERM is a crash.
    const isEnabled = faults[kind] ?? (kind !== "processTerminations" || faults.processCrashes !== false);
    expect(typeof isEnabled === "boolean", `faults.${kind}`, "true or false", isEnabled);
    return isEnabled;
  });
}

function checkNames(path: string, options: object, known: readonly string[]): void {
  expect(isObject(options), path, `an object with ${known.join(", ")}`, options);
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const meant = nearestName(unknown, known);
  const advice = meant === undefined ? `expected ${known.join(", ")}` : `did you mean ${meant}?`;
  throw new TypeError(`unknown option ${unknown} in ${path}; ${advice}`);
}

function positive(path: string, value: unknown): number {
  expect(Number.isSafeInteger(value) && (value as number) > 0, path, "a positive integer", value);
  return value as number;
}

function isList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}

function isObject(value: unknown): boolean {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function expect(isValid: boolean, path: string, expected: string, value: unknown): void {
  if (!isValid) throw new TypeError(`${path} must be ${expected}, but is ${inspect(value, { depth: 0 })}`);
}
