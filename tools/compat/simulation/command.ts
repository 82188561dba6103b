// Runs chronik-simulate as a user would, followed by the replay command and the test file that it prints.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runCommand, type Steps } from "../../docs/examples/steps.ts";

const COMMAND =
  "npx chronik-simulate shop/api.cjs --input shop/requests.jsonl --postgres shop/schema.sql " +
  "--env BROKER=kafka:29092 --alias kafka:29092=kafka";
const TEST_FILE = /^import \{ readInput[\s\S]*?^\}\);$/m;
const LOST = /Seed \d+ failed the check: .*\n.*topic placed lacks .*\n.*/;

export async function checkCommand(steps: Steps, project: string, seeds: number): Promise<void> {
  const failureOf = (command: string) =>
    runCommand(command, project).then(
      (output) => assert.fail(`${command} passed:\n${output}`),
      (error: Error) => error.message,
    );
  await steps.try("chronik-simulate passes an outbox, and prints a test that passes", async () => {
    const output = await runCommand(`${COMMAND} --seeds ${seeds}`, project);
    assert.match(output, /^No difference was found/);
    writeFileSync(join(project, "outbox.mjs"), TEST_FILE.exec(output)![0]);
    assert.match(await runCommand("node --test outbox.mjs", project), /pass 1/);
  });
  await steps.try("chronik-simulate finds a dual write, and so do its replay and its test", async () => {
    const output = await failureOf(`${COMMAND} --env DUAL_WRITE=1`);
    assert.match(output, /exited with code 1/);
    assert.match(output, LOST);
    const [difference] = LOST.exec(output)!;
    assert.equal(LOST.exec(await failureOf(/^ +(.*SIMULATION_SEED=.*)/m.exec(output)![1]!))?.[0], difference);
    writeFileSync(join(project, "dual-write.mjs"), TEST_FILE.exec(output)![0]);
    assert.match(await failureOf("node --test dual-write.mjs"), /topic placed lacks/);
  });
}
