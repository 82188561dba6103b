// Checks that a seed's trace depends neither on the operating system process nor on the seeds that ran before it.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runCommand, type Steps } from "../../docs/examples/steps.ts";
import { CLIENTS, fileName, inParallel } from "./project.ts";

const ORDERS = ["ascending", "descending"];

export async function checkRepeatability(steps: Steps, project: string, count: number): Promise<void> {
  const seeds = Array.from({ length: count }, (_, index) => index + 1);
  const fileOf = (client: string, order: string) => `${fileName(client, order)}.json`;
  const job = (client: string, order: string) => () =>
    steps.try(`${client}: ${count} seeds in ${order} order`, () => {
      const list = (order === "ascending" ? seeds : seeds.toReversed()).join(" ");
      return runCommand(`node traces.mjs ${client} ${fileOf(client, order)} ${list}`, project);
    });
  await inParallel(CLIENTS.flatMap((client) => ORDERS.map((order) => job(client, order))));

  for (const client of CLIENTS) {
    await steps.try(`${client}: every seed repeats in a fresh process`, () => {
      const readTraces = (order: string): Record<number, string> =>
        JSON.parse(readFileSync(join(project, fileOf(client, order)), "utf8"));
      const [one, other] = [readTraces("ascending"), readTraces("descending")];
      const different = seeds.filter((seed) => one[seed] === undefined || one[seed] !== other[seed]);
      const distinct = new Set(Object.values(one)).size;
      console.log(
        `           ${client}: ${count - different.length} of ${count} identical, ${distinct} distinct traces`,
      );
      if (different.length > 0) throw new Error(`these seeds did not repeat: ${different.join(", ")}`);
    });
  }
}
