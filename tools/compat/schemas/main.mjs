// Starts a node with its schema registry on free loopback ports, and tests third-party registry clients in each format.
// Prints one line per check, and exits with code 1 if any failed.
import { deepStrictEqual } from "node:assert";
import { join } from "node:path";
import { root } from "../../../scripts/bootstrap.ts";
import { exitWithUsageError, inTempDir, parseFlags } from "../../command.ts";
import { Checks, linesOf, same } from "../clients/checks.mjs";
import { FORMATS, makeCase } from "./cases.mjs";
import { CLIENTS } from "./clients.mjs";

const HELP = `npm run verify clients -- schemas [--only <client>] [--python <program>]

In each format, each client registers a schema with a reference, evolves it, and produces and consumes records through
a topic that validates schema ids. Then \`chronik consume --decode\` decodes them.
The npm and Go clients are downloaded on first use.

  --only <client>        Test only this client, which must be installed (repeatable). One of
                         ${Object.keys(CLIENTS).join(", ")}
  --python <program>     A Python with the packages in tools/compat/schemas/requirements.txt (default: python3)`;

const CHRONIK = [process.execPath, join(root, "apps/server/dist/chronik.js")];

const options = { only: { type: "string", multiple: true }, python: { type: "string", default: "python3" } };
const { only, python } = parseFlags(HELP, { options }).values;
const unknown = only?.find((name) => !Object.hasOwn(CLIENTS, name));
if (unknown !== undefined) exitWithUsageError(`unknown client ${unknown}`);

await inTempDir({ name: "schemas" }, async (directory, signal) => {
  const checks = new Checks({ signal, allNeeded: only !== undefined });
  const { startNode } = await import("../../../apps/server/dist/index.js");
  const node = await startNode({ schemaRegistry: true });
  try {
    for (const name of only ?? Object.keys(CLIENTS)) await checkClient(checks, name, { node, python, directory });
  } finally {
    await node.close();
  }
  console.log(checks.summary());
  return checks.failed === 0;
});

async function checkClient(checks, name, target) {
  const advice = await CLIENTS[name].missing(target);
  if (advice !== undefined) return checks.notInstalled(name, advice);
  let command;
  for (const [type, { title }] of Object.entries(FORMATS)) {
    await checks.check(name, title, async (run) => {
      command ??= await CLIENTS[name].prepare(run, target);
      await checkCase(run, command, target.node, makeCase(type, `${name}-${type.toLowerCase()}`));
    });
  }
}

async function checkCase(run, command, { brokers, schemaRegistryUrl: registry }, testCase) {
  const { topic, subject, reference, versions } = testCase;
  const chronik = (...args) => run([...CHRONIK, ...args, "--bootstrap-server", brokers.join(",")]);
  const get = async (path) => (await fetch(`${registry}/subjects/${subject}/${path}`)).json();
  const values = versions.map(({ value }) => value);
  await chronik("topics", "create", topic, "--partitions", "1", "--config", "confluent.value.schema.validation=true");

  const { stdout } = await run(command, { input: JSON.stringify({ ...testCase, brokers, registry }) });
  const { rejectedWith, consumed } = JSON.parse(stdout);
  same("status for the incompatible schema", rejectedWith, 409);
  deepStrictEqual(consumed, values);

  same("versions", await get("versions"), [1, 2]);
  const registered = [await get("versions/1"), await get("versions/2")];
  for (const { references } of registered) {
    deepStrictEqual(references, [{ name: reference.name, subject: reference.subject, version: 1 }]);
  }

  const records = linesOf((await chronik("consume", topic, "--decode", "--json")).stdout).map((line) =>
    JSON.parse(line),
  );
  deepStrictEqual(
    records.map(({ valueSchema, valueDecoded }) => ({ id: valueSchema.id, value: valueDecoded })),
    registered.map(({ id }, index) => ({ id, value: values[index] })),
  );
}
