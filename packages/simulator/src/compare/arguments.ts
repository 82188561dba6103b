/** The command line of `chronik-simulate`. */

import { basename, dirname, parse, resolve } from "node:path";
import { parseArgs } from "node:util";
import { nearestName } from "@chronik/diagnostics";
import type { EntryOptions, TopicOptions } from "../service/types.ts";
import type { FixedResponse } from "./types.ts";

export const HELP = `Usage: chronik-simulate <entry point>... --input <file> [options]

Run a service without faults and then with them, and report how its rows, records and HTTP requests differ.
An entry point is a built JavaScript file. Write api=dist/main.js to name its process.

Options:
  --input <file>             Input records and HTTP requests, one JSON object per line (repeatable)
  --topic <name[=n]>         Create a topic, even without input, with n partitions (default: 3; repeatable)
  --http <response>          Stand in for an HTTP or HTTPS service, as shown below (repeatable)
  --http-header <header>     Add a header, such as 'Location: /jobs/1', to the preceding --http response (repeatable)
  --compare-get <url>        Compare the GET requests to a URL of --http, which otherwise count as reads (repeatable)
  --env <name=value>         Set an environment variable of all processes, or with api:name=value of one (repeatable)
  --dotenv <[process:]file>  Read environment variables of all processes, or of one, from a file (repeatable)
  --env-file <file>          Like --dotenv, but Node.js also applies the file's NODE_OPTIONS to the command itself
  --require <module>         Load a package or file before each entry point, as Node.js does (repeatable)
  --skip-command <command>   Let a child process, such as a migration, succeed without running it (repeatable)
  --alias <host:port=target> Route an address to kafka, postgres, schemaRegistry or a process (repeatable)
  --postgres [setup.sql]     Add a database at localhost:5432 (needs @electric-sql/pglite)
  --database <name[=file]>   Add a separate database, optionally with an SQL file that sets it up (repeatable)
  --instances <n>            Number of copies of each process (default: 1)
  --seeds <n>                Number of runs with faults (default: 30)
  --duration <seconds>       Simulated time in which the input and the faults occur (default: 5)
  --settle <seconds>         Simulated time that the service has to recover (default: 120)
  --ignore <name>            Do not compare a table, topic, URL or field, such as outbox.attempts (repeatable)
  --allow-errors             Only warn if most inputs fail without any fault
  --allow-inconclusive       Only warn of seeds whose result cannot be compared
  -h, --help                 Show this help

Input is the output of chronik consume --json, or lines like these. The default topic is the file's name, and the
default "to" is the first process.
  {"topic": "orders", "key": "ada", "value": {"id": "order-1"}, "headers": {"source": "web"}}
  {"to": "api", "method": "POST", "path": "/orders", "body": {"id": "order-2"}}

A response is [METHOD] URL [status] [content type] [body or @file], by default with status 200 and the body {}:
  --http https://mail.example.com
  --http 'GET https://api.example.com/users/* 200 {"plan": "pro"}'

Example:
  npx chronik-simulate dist/main.js --input orders.jsonl --postgres schema.sql \\
    --env KAFKA_BROKERS=kafka:29092 --alias kafka:29092=kafka

Kafka is at localhost:9092. Redis, MongoDB, other databases and native Kafka clients are not supported.
Exit code: 0 if no run differs, 1 if a run with faults fails, 2 if the result is inconclusive.`;

export interface Command {
  readonly processes: Readonly<Record<string, EntryOptions>>;
  readonly inputFiles: readonly string[];
  /** The topics of --topic. */
  readonly topics: Readonly<Record<string, TopicOptions>>;
  /** The files that Node.js has also seen. */
  readonly nodeEnvFiles: readonly string[];
  /** Undefined without a database. */
  readonly postgres:
    | {
        readonly setupFile: string | undefined;
        /** The setup files of the separate databases, by name. */
        readonly databases: Readonly<Record<string, string | undefined>>;
      }
    | undefined;
  /** The options that are passed on unchanged. */
  readonly options: {
    readonly seeds: number;
    readonly durationMs?: number;
    readonly settleMs?: number;
    readonly aliases?: Readonly<Record<string, string>>;
    readonly responses?: readonly FixedResponse[];
    readonly compareGet?: readonly string[];
    readonly ignore?: readonly string[];
    readonly allowErrors?: boolean;
    readonly allowInconclusive?: boolean;
  };
}

const LIST = { type: "string", multiple: true } as const;
const OPTIONS = {
  input: LIST,
  topic: LIST,
  http: LIST,
  "http-header": LIST,
  "compare-get": LIST,
  env: LIST,
  "env-file": LIST,
  dotenv: LIST,
  require: LIST,
  "skip-command": LIST,
  "allow-errors": { type: "boolean" },
  "allow-inconclusive": { type: "boolean" },
  alias: LIST,
  ignore: LIST,
  database: LIST,
  postgres: { type: "string" },
  instances: { type: "string" },
  duration: { type: "string" },
  settle: { type: "string" },
  seeds: { type: "string", default: "30" },
  help: { type: "boolean", short: "h" },
} as const;
const CONTENT_TYPE = /(?:application|audio|image|multipart|text|video)\/[\w.+-]+(?:; ?\w+=\S+)*/;
const RESPONSE = new RegExp(
  String.raw`^(?:([A-Za-z]+)\s+)?(https?://\S+)(?:\s+(\d{3}))?(?:\s+(${CONTENT_TYPE.source}))?(?:\s+(.+))?$`,
  "s",
);

/** @throws TypeError if the arguments are invalid. */
export function commandOf(args: readonly string[]): Command | "help" {
  if (args.some((arg) => /^--seed(=|$)/.test(arg))) {
    throw new TypeError(
      "there is no option --seed; pass --seeds 3 to run three seeds, or set SIMULATION_SEED=3 to replay one",
    );
  }
  // The value of --postgres is optional, which parseArgs does not support.
  const hasNoSetup = (index: number) => /^(-|$)|\.[cm]?[jt]s$/.test(args[index + 1] ?? "");
  const words = args.map((arg, index) => (arg === "--postgres" && hasNoSetup(index) ? "--postgres=" : arg));
  rejectUnknownOptions(words);
  const { values, positionals, tokens } = parseArgs({
    args: words,
    allowPositionals: true,
    options: OPTIONS,
    tokens: true,
  });
  if (values.help) return "help";
  if (positionals.length === 0) throw new TypeError("name the entry point of the service, such as dist/main.js");
  if (values.input === undefined) throw new TypeError("name a file of input records, such as --input orders.jsonl");
  const entries = entriesOf(positionals);
  const responses = responsesOf(tokens.filter((token) => token.kind === "option"));
  const variables = Object.entries(pairsOf("env", values.env ?? [], "LOG_LEVEL=debug"));
  const unknown = variables.find(([key]) => key.includes(":") && !entries.some(([name]) => key.startsWith(`${name}:`)));
  if (unknown !== undefined) {
    throw new TypeError(
      `--env ${unknown[0]} names no process; the processes are ${entries.map(([name]) => name).join(", ")}`,
    );
  }
  const optionsOf = (name: string, entry: string): EntryOptions => {
    const own = variables.flatMap(([key, value]) =>
      key.startsWith(`${name}:`) ? [[key.slice(name.length + 1), value]] : [],
    );
    const env = [...variables.filter(([key]) => !key.includes(":")), ...own];
    const envFiles = [
      ...(values["env-file"] ?? []),
      ...(values.dotenv ?? []).flatMap((word) => {
        const owner = entries.find(([each]) => word.startsWith(`${each}:`))?.[0];
        if (owner === undefined) return word;
        return owner === name ? word.slice(name.length + 1) : [];
      }),
    ];
    return {
      entry,
      ...(envFiles.length > 0 && { envFiles }),
      ...(values.require && { require: values.require }),
      ...(values["skip-command"] && { skipCommands: values["skip-command"] }),
      ...(env.length > 0 && { env: Object.fromEntries(env) }),
      ...(values.instances !== undefined && { instances: countOf("instances", values.instances) }),
    };
  };
  return {
    processes: Object.fromEntries(entries.map(([name, entry]) => [name, optionsOf(name, entry)])),
    inputFiles: values.input,
    topics: Object.fromEntries((values.topic ?? []).map(topicOf)),
    nodeEnvFiles: values["env-file"] ?? [],
    postgres:
      (values.postgres ?? values.database) === undefined
        ? undefined
        : { setupFile: values.postgres || undefined, databases: databasesOf(values.database ?? []) },
    options: {
      ...(values.alias && { aliases: pairsOf("alias", values.alias, "kafka:29092=kafka") }),
      ...(responses.length > 0 && { responses }),
      ...(values["compare-get"] && { compareGet: values["compare-get"] }),
      ...(values["allow-errors"] && { allowErrors: true }),
      ...(values["allow-inconclusive"] && { allowInconclusive: true }),
      ...(values.ignore && { ignore: values.ignore }),
      ...(values.duration !== undefined && { durationMs: 1000 * countOf("duration", values.duration) }),
      ...(values.settle !== undefined && { settleMs: 1000 * countOf("settle", values.settle) }),
      seeds: countOf("seeds", values.seeds),
    },
  };
}

function rejectUnknownOptions(args: string[]): void {
  const names = Object.keys(OPTIONS);
  for (const token of parseArgs({ args, options: OPTIONS, strict: false, tokens: true }).tokens) {
    if (token.kind !== "option" || names.includes(token.name)) continue;
    const completions = names.filter((name) => name.startsWith(token.name));
    const meant = completions.length > 0 ? completions.join(" or --") : nearestName(token.name, names);
    throw new TypeError(`unknown option ${token.rawName}${meant === undefined ? "" : `; did you mean --${meant}?`}`);
  }
}

/** A process is named after its file, or after its project's directory if several files have the same name. */
function entriesOf(words: readonly string[]): [name: string, entry: string][] {
  const entries = words.map((word): [string, string] => {
    const [, name, entry] = /^([\w-]+)=(.+)$/.exec(word) ?? [];
    if (name !== undefined) return [name, entry!];
    const file = parse(word).name;
    if (words.filter((other) => parse(other).name === file).length === 1) return [file, word];
    return [basename(dirname(resolve(word)).replace(/([\\/](dist|build|lib|src))+$/, "")), word];
  });
  const names = entries.map(([name]) => name);
  const repeated = names.find((name, index) => names.indexOf(name) < index);
  if (repeated !== undefined) {
    throw new TypeError(`two processes are named ${repeated}; give each a name, as in api=dist/main.js`);
  }
  return entries;
}

function pairsOf(option: string, words: readonly string[], example: string): Record<string, string> {
  return Object.fromEntries(
    words.map((word) => {
      const at = word.indexOf("=");
      if (at < 1) throw new TypeError(`--${option} must have the form ${example}, but is ${word}`);
      return [word.slice(0, at), word.slice(at + 1)];
    }),
  );
}

function topicOf(word: string): [name: string, options: TopicOptions] {
  const [, name, count] = /^([\w.-]{1,249})(?:[=:]([1-9]\d{0,2}))?$/.exec(word) ?? [];
  if (name === undefined) {
    throw new TypeError(`--topic must have the form refunds or refunds=6, with 1 to 999 partitions, but is ${word}`);
  }
  return [name, count === undefined ? {} : { partitions: Number(count) }];
}

function responsesOf(flags: readonly { name: string; value: string | undefined }[]): FixedResponse[] {
  const responses: FixedResponse[] = [];
  for (const { name, value = "" } of flags) {
    if (name === "http") responses.push(responseOf(value));
    if (name !== "http-header") continue;
    const response = responses.pop();
    if (response === undefined) throw new TypeError("--http-header must follow the --http flag of its response");
    const [, header, text] = /^([\w-]+):(?!\/\/)\s*(.*)$/.exec(value) ?? [];
    if (header === undefined) {
      throw new TypeError(`--http-header must have the form 'Location: /jobs/1', but is ${value}`);
    }
    responses.push({ ...response, headers: { ...response.headers, [header]: text! } });
  }
  return responses;
}

function responseOf(word: string): FixedResponse {
  const [, method, url, status, contentType, body] = RESPONSE.exec(word.trim()) ?? [];
  if (url === undefined || /=(\d{3}|[{@].*)$/.test(url)) {
    const example = `'POST https://api.example.com/send 202 {"id": 1}'`;
    throw new TypeError(`--http must have the form https://api.example.com or ${example}, but is ${word}`);
  }
  return {
    ...(method && { method: method.toUpperCase() }),
    url,
    ...(status && { status: Number(status) }),
    ...(contentType && { contentType }),
    ...(body && (body.startsWith("@") ? { bodyFile: body.slice(1) } : { body })),
  };
}

function databasesOf(words: readonly string[]): Record<string, string | undefined> {
  return Object.fromEntries(
    words.map((word) => {
      const [, name, file] = /^([\w-]+)(?:=(.+))?$/.exec(word) ?? [];
      if (name === undefined)
        throw new TypeError(`--database must have the form orders or orders=orders.sql, but is ${word}`);
      return [name, file];
    }),
  );
}

function countOf(option: string, word: string): number {
  if (!/^[1-9]\d{0,5}$/.test(word)) throw new TypeError(`--${option} must be from 1 to 999999, but is ${word}`);
  return Number(word);
}
