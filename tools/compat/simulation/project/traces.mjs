// Runs the service of one client with the given seeds, in their order, and writes each seed's trace hash to a file.
import { writeFileSync } from "node:fs";
import * as simulator from "@chronik/simulator";
import { billing } from "./services.cjs";

const [client, file, ...seeds] = process.argv.slice(2);
const options = billing({ simulator, client, library: await import(client) });
const { runs } = await simulator.simulate({ ...options, seeds: seeds.map(Number) });
writeFileSync(file, JSON.stringify(Object.fromEntries(runs.map(({ seed, trace }) => [seed, trace]))));
