import { describe, expect, it } from "vitest";
import { MemorySchemaLog } from "../src/index.ts";
import { exportRegistry, type Transport } from "../src/serde/index.ts";
import { fixed, type Send, serve } from "./serve.ts";

function versionsOf(count: number): object[] {
  return Array.from({ length: count }, (_, at) => ({ subject: "s", version: at + 1, id: at + 1, ...fixed(at + 1) }));
}

/** A registry that has only the listing of versions, unless `others` has the path. */
function listing(list: (query: URLSearchParams) => unknown, others: Record<string, unknown> = {}): Transport {
  return async ({ method, path }) => {
    expect(method).toBe("GET");
    const [route, query] = path.split("?");
    const body = route === "/schemas" ? list(new URLSearchParams(query)) : others[route!];
    return body === undefined ? { status: 404, body: "" } : { status: 200, body: JSON.stringify(body) };
  };
}

function pageOf(versions: readonly object[], query: URLSearchParams): object[] {
  return versions.slice(Number(query.get("offset"))).slice(0, Math.min(7, Number(query.get("limit"))));
}

async function load(transport: Transport): Promise<Send> {
  const { records } = await exportRegistry(transport);
  return serve(new MemorySchemaLog(records.map((record, offset) => ({ ...record, offset }))));
}

describe("exportRegistry", () => {
  it("reads all pages, whatever their size, and also from a registry that does not page", async () => {
    const versions = versionsOf(30);
    for (const list of [(query: URLSearchParams) => pageOf(versions, query), () => versions]) {
      expect(await (await load(listing(list)))("GET /schemas")).toMatchObject(versions);
    }
  });

  it("fails if a deletion has shifted the pages", async () => {
    const versions = versionsOf(30);
    const shrinking = listing((query) => pageOf(query.get("offset") === "0" ? versions : versions.slice(2), query));
    await expect(exportRegistry(shrinking)).rejects.toThrow("the schemas changed while they were read");
  });

  it("finds the soft-deleted versions of a registry that does not mark them", async () => {
    const versions = versionsOf(3);
    const send = await load(listing((query) => (query.get("deleted") === "true" ? versions : versions.slice(1))));
    expect(await send("GET /subjects/s/versions")).toEqual([2, 3]);
    expect(await send("GET /schemas/ids/1")).toMatchObject(fixed(1));
  });

  it("keeps GUIDs, rules and the highest id", async () => {
    const ruleSet = { domainRules: [{ name: "check", kind: "CONDITION", mode: "WRITE", type: "CEL", expr: "true" }] };
    const version = { ...versionsOf(1)[0], guid: "01234567-89ab-cdef-0123-456789abcdef", ruleSet };
    const send = await load(listing(() => [version], { "/schemas/ids/1": { maxId: 40 } }));
    expect(await send("GET /subjects/s/versions/1")).toMatchObject(version);
    expect(await send("POST /subjects/new/versions", fixed(2))).toMatchObject({ id: 41 });
  });

  it("names other contexts, and leaves out their schemas", async () => {
    const versions = [{ ...versionsOf(1)[0], subject: ":.staging:s" }];
    const exported = await exportRegistry(listing(() => versions, { "/contexts": [".", ".test"] }));
    expect(exported).toEqual({ records: [], otherContexts: [".staging", ".test"] });
  });

  it.for([undefined, {}, [{ subject: "s" }], [{ subject: "s", version: 1 }]])(
    "rejects the listing %j",
    async (body) => {
      await expect(exportRegistry(listing(() => body))).rejects.toThrow(/unexpected response|no valid id/);
    },
  );
});
