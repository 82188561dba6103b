import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readForkSchemaId } from "../../data-dir/fork-schema-ids.ts";
import { brokerLog } from "../../schema-registry/broker-log.ts";
import { assignSchemaIds } from "./fork-claims.ts";

const IMAGE = { highestSchemaId: 7 };

function createDirectory(): string {
  const path = mkdtempSync(join(tmpdir(), "chronik-fork-ids-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  return path;
}

it("gives the directories of a fork one range of schema ids, which a repetition keeps", () => {
  const paths = [createDirectory(), createDirectory()];
  const assign = (count: number) =>
    assignSchemaIds(new Map(paths.slice(0, count).map((path) => [path, IMAGE])), "drill");
  expect(assign(1)).toEqual([expect.stringMatching(/^Warning: .* random number/)]);
  const start = readForkSchemaId(paths[0]!, "drill");
  expect(start).toBeGreaterThanOrEqual(200_000_000);
  assign(2);
  expect(paths.map((path) => readForkSchemaId(path, "drill"))).toEqual([start, start]);
  expect(readForkSchemaId(paths[0]!, "other")).toBeUndefined();
});

it("writes nothing for a cluster without schemas", () => {
  const path = createDirectory();
  expect([assignSchemaIds(new Map([[path, {}]]), "drill"), readdirSync(path)]).toEqual([[], []]);
});

it.each(["", "99999999999 drill\n"])("rejects the file %j", (text) => {
  const path = createDirectory();
  writeFileSync(join(path, "fork-schema-ids"), text);
  expect(() => readForkSchemaId(path, "drill")).toThrow("is corrupt; delete it");
});

it("records the start of the range before the registry can issue an id, and only once", async () => {
  const recorded = [7];
  const schemaLog = {
    read: (_offset: number, done: (page: object) => void) => done({ records: [], highestId: recorded.at(-1) }),
    recordHighestId: (id: number, _logId: string, done: (isRecorded: boolean) => void) => done(recorded.push(id) > 0),
  };
  const log = brokerLog(() => ({ schemaLog }) as never, 500);
  expect([(await log.read(0)).highestId, (await log.read(0)).highestId, recorded]).toEqual([500, 500, [7, 500]]);
});
