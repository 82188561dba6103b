// Starts a node with its schema registry on free loopback ports, and tests third-party registry clients in each format.
// Prints one line per check, and exits with code 1 if any failed.
import { deepStrictEqual } from "node:assert";
import type { RunningNode } from "../../../apps/server/src/index.ts";
import { CHRONIK, importServer } from "../../built-server.ts";
import { exitWithUsageError, inTempDir, parseFlags } from "../../command.ts";
import { Checks, linesOf, type Run, same } from "../clients/checks.ts";
import { type Case, FORMATS, makeCase } from "./cases.ts";
import { CLIENTS, type Environment } from "./clients.ts";

const HELP = `npm run verify clients -- schemas [--only <client>] [--python <program>]

In each format, each client registers a schema with a reference, evolves it, and produces and consumes records through
a topic that validates schema ids. Then \`chronik consume --decode\` decodes them.
The npm and Go clients are downloaded on first use.

  --only <client>        Test only this client, which must be installed (repeatable). One of
                         ${Object.keys(CLIENTS).join(", ")}
  --python <program>     A Python with the packages in tools/compat/schemas/requirements.txt (default: python3)`;

/** What a client prints. */
interface Outcome {
  readonly rejectedWith: number;
  readonly consumed: readonly unknown[];
}

interface RegisteredVersion {
  readonly id: number;
  readonly references: readonly unknown[];
}

/** A line of the output of `chronik consume --decode --json`. */
interface DecodedRecord {
  readonly valueSchema: { readonly id: number };
  readonly valueDecoded: unknown;
}

const { only, python } = parseFlags(HELP, {
  options: { only: { type: "string", multiple: true }, python: { type: "string", default: "python3" } },
}).values;
const unknown = only?.find((name) => !Object.hasOwn(CLIENTS, name));
if (unknown !== undefined) exitWithUsageError(`unknown client ${unknown}`);

await inTempDir({ name: "schemas" }, async (directory, signal) => {
  const checks = new Checks({ signal, allNeeded: only !== undefined });
  const { startNode } = await importServer();
  await using node = await startNode({ schemaRegistry: true });
  for (const name of only ?? Object.keys(CLIENTS)) await checkClient(checks, name, node, { python, directory });
  console.log(checks.summary());
  return checks.failed === 0;
});

async function checkClient(checks: Checks, name: string, node: RunningNode, environment: Environment): Promise<void> {
  const client = CLIENTS[name]!;
  const advice = await client.missing(environment);
  if (advice !== undefined) return checks.notInstalled(name, advice);
  let command: string[] | undefined;
  for (const [type, { title }] of Object.entries(FORMATS)) {
    await checks.check(name, title, async (run) => {
      command ??= await client.prepare(run, environment);
      await checkCase(run, command, node, makeCase(type, `${name}-${type.toLowerCase()}`));
    });
  }
}

async function checkCase(run: Run, command: readonly string[], node: RunningNode, testCase: Case): Promise<void> {
  const { brokers, schemaRegistryUrl: registry } = node;
  const { topic, subject, reference, versions } = testCase;
  const chronik = (...args: string[]) =>
    run([process.execPath, CHRONIK, ...args, "--bootstrap-server", brokers.join(",")]);
  const get = async (path: string) => (await fetch(`${registry}/subjects/${subject}/${path}`)).json();
  const values = versions.map(({ value }) => value);
  await chronik("topics", "create", topic, "--partitions", "1", "--config", "confluent.value.schema.validation=true");

  const { stdout } = await run(command, { input: JSON.stringify({ ...testCase, brokers, registry }) });
  const { rejectedWith, consumed }: Outcome = JSON.parse(stdout);
  same("status for the incompatible schema", rejectedWith, 409);
  deepStrictEqual(consumed, values);

  same("versions", await get("versions"), [1, 2]);
  const registered = [await get("versions/1"), await get("versions/2")] as RegisteredVersion[];
  for (const { references } of registered) {
    deepStrictEqual(references, [{ name: reference.name, subject: reference.subject, version: 1 }]);
  }

  const records = linesOf((await chronik("consume", topic, "--decode", "--json")).stdout).map(
    (line): DecodedRecord => JSON.parse(line),
  );
  deepStrictEqual(
    records.map(({ valueSchema, valueDecoded }) => ({ id: valueSchema.id, value: valueDecoded })),
    registered.map(({ id }, index) => ({ id, value: values[index] })),
  );
}
