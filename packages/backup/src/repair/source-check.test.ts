import type { MetadataImage } from "@chronik/broker/internal";
import { expect, test } from "vitest";
import { Bucket } from "../bucket/bucket.ts";
import type { Span } from "../bucket/chain.ts";
import { encodeNote } from "../ownership/notes.ts";
import { EmptyBackup } from "../testing/backups.ts";
import { requireBorrowed, SourceCheck } from "./source-check.ts";

const URL = "s3://old/a.b";
const SPAN = { object: `${URL}?region=x segments/lost`, size: 1 } as Span;

function fixture(...lostBackups: string[]) {
  const source = new EmptyBackup();
  const own = Object.assign(new EmptyBackup(source.store.time).store, { open: () => source.store });
  const check = new SourceCheck(new Bucket(own, ""), lostBackups);
  return { source, canRead: () => own.run(check.canRead(SPAN)), require: () => own.run(check.requirePresent(SPAN)) };
}

test("an object is lost only in a backup that has a restore point", () => {
  const { source, require } = fixture("s3://old/other");
  expect(require).toThrow(/finds no backup at s3:\/\/old\/a.b.*--give-up/);
  source.store.set("holds/stray", []);
  expect(require).toThrow("finds no backup");
  source.addPoint(0);
  expect(require).not.toThrow();
});

test.each([
  ["denies access", { delayMs: 1, error: Object.assign(new Error("403"), { isPermanent: true }) }],
  ["fails", { delayMs: 1, error: new Error("500") }],
  ["does not respond", { delayMs: 86_400_000 }],
])("a backup that %s loses nothing unless it is given up", (_, response) => {
  const [kept, givenUp] = [fixture(), fixture(URL)];
  for (const { source } of [kept, givenUp]) source.store.network = () => response;
  expect(kept.canRead).toThrow(/cannot read the backup.*--give-up/);
  expect(kept.require).toThrow("cannot list");
  expect(givenUp.canRead()).toBe(false);
  expect(givenUp.require).not.toThrow();
});

test("only a backup from which the cluster borrows can be given up", () => {
  const empty = { topics: new Map() } as unknown as MetadataImage;
  const image = { ...empty, backupNotes: new Map([encodeNote("source", `${URL}?region=x`, { clusterId: "new" })]) };
  expect(() => requireBorrowed([`${URL}/`], image, "new")).not.toThrow();
  expect(() => requireBorrowed([URL, "s3://old"], image, "new")).toThrow(`at s3://old; --give-up accepts ${URL}`);
  expect(() => requireBorrowed([URL], empty, "new")).toThrow("omit --give-up");
});

test("a backup that is given up is still read if it responds", () => {
  expect(fixture(URL).canRead()).toBe(true);
});
