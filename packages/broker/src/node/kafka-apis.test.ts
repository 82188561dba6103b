/** @module-tag repository */

import { readFileSync } from "node:fs";
import { apiVersions } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { SimClient } from "../testing/sim-client.ts";
import { SimNode } from "../testing/sim-node.ts";

interface KafkaApi {
  readonly key: number;
  readonly name: string;
  readonly min: number;
  readonly max: number;
}

/** Apache Kafka's ApiVersions response, recorded by `tools/compat/clients/KafkaApis.java`. */
const KAFKA: { apis: KafkaApi[] } = JSON.parse(read("../testing/kafka-apis.json"));
const PAGE = "../../../../docs/reference/kafka-differences.md";
const HEADING = "## Missing APIs";

it("docs/reference/kafka-differences.md lists the APIs and versions of a Kafka broker that a node lacks", () => {
  const sim = new SimNode({ seed: 7 });
  sim.start();
  const software = { clientSoftwareName: "test", clientSoftwareVersion: "1" };
  const { apiKeys, operationKeys } = new SimClient(sim).ask(apiVersions, software)!;
  const missing = KAFKA.apis.flatMap(({ key, name, min, max }) => {
    const had = apiKeys.find(({ apiKey }) => apiKey === key);
    if (had === undefined) return [name];
    expect([had.minVersion, had.maxVersion <= max], name).toEqual([min, true]);
    return Array.from({ length: max - had.maxVersion }, (_, i) => `${name} v${had.maxVersion + 1 + i}`);
  });
  const known = new Set(KAFKA.apis.map(({ key }) => key));
  expect(apiKeys.filter(({ apiKey }) => !known.has(apiKey))).toEqual([]);
  expect(operationKeys).toEqual([]);
  expect(documented()).toEqual(missing.sort());
});

/** The names in the first column of the table below the heading. */
function documented(): string[] {
  const section = read(PAGE).split(`${HEADING}\n`)[1]?.split("\n## ")[0] ?? "";
  const rows = section.split("|---|---|\n")[1]?.trim().split("\n") ?? [];
  return rows
    .flatMap((row) =>
      row
        .split("|")[1]!
        .split(",")
        .map((name) => name.trim()),
    )
    .sort();
}

function read(path: string): string {
  return readFileSync(new URL(path, import.meta.url), "utf8");
}
