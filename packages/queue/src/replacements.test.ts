import type { RecordPosition } from "@chronik/client";
import { expect, it } from "vitest";
import type { JobRecord } from "./job-record.ts";
import { Replacements } from "./replacements.ts";

it("replaces a retry with the latest valid job, although later calls are always in flight", async () => {
  const writes: { readonly name: string; settle(result: Partial<RecordPosition> | Error): void }[] = [];
  const write = ([record]: readonly JobRecord[]) =>
    new Promise<RecordPosition[]>((resolve, reject) => {
      const settle = (result: object) =>
        result instanceof Error ? reject(result) : resolve([result as RecordPosition]);
      writes.push({ name: record!.schedulingFeature!, settle });
    });
  const replacements = new Replacements(write, async () => true);
  const add = (name: string) =>
    replacements.write([{ scheduledId: "id", isReplacing: true, schedulingFeature: name } as JobRecord]);
  const first = add("first");
  const second = add("too large").catch(() => "rejected");
  writes[0]!.settle({ isIgnored: true, jobId: "holder" });
  await expect.poll(() => writes.at(2)?.name).toBe("too large");
  for (const each of writes.slice(1)) each.settle(new Error("too large"));
  await expect.poll(() => writes.at(3)?.name).toBe("first");
  writes[3]!.settle({ isIgnored: false });
  expect([await first, await second]).toEqual([[{ isIgnored: false }], "rejected"]);
});
