import { expect, test } from "vitest";
import { pointKey, timeText } from "../bucket/catalog.ts";
import { EmptyBackup } from "../testing/backups.ts";
import type { SourceNote } from "./notes.ts";
import { protect } from "./protection.ts";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const HONORS = { lineage: { retentionMs: 4 * DAY_MS, sources: {}, ancestors: [] } };
const NOTE: SourceNote = { clusterId: "new", round: 2, packRound: 0 };

/** Has a point on each of the days 1 and 2. */
function fixture(header: object = HONORS) {
  const backup = new EmptyBackup();
  const points = [1, 2].map((day) => backup.addPoint(day * DAY_MS, header));
  const check = (note: SourceNote, day: number, host: string | null = "host/1") =>
    backup.store.run(protect(backup.bucket, note, host, day * DAY_MS));
  return { backup, store: backup.store, points, check };
}

test("places one hold, and places it again if it is removed in time", () => {
  const { store, check } = fixture();
  const { note, risk } = check(NOTE, 3);
  expect([risk, note.isSafe, store.keys("holds/")]).toEqual([null, true, [note.hold]]);
  expect(note.hold).toBe(`holds/new.2-${2 * DAY_MS}-000000000000.${3 * DAY_MS}.host_1`);
  expect([check(note, 4).note, check(NOTE, 4).note]).toEqual([note, note]);
  store.remove(note.hold!);
  expect([check(note, 5).risk, store.keys("holds/").length]).toEqual([null, 1]);
});

test("without a hold, says until when the records are safe, which is urgent only near that time", () => {
  const { backup, check } = fixture();
  backup.store.run(protect(backup.bucket, { ...NOTE, clusterId: "other" }, "host", 0));
  backup.addPoint(3 * DAY_MS, HONORS);
  backup.denyWrites();
  const until = timeText(7 * DAY_MS);
  expect(check(NOTE, 3).risk).toEqual({
    message: expect.stringMatching(`access denied; they are safe until at least ${until}$`),
    isUrgent: false,
    remedy: expect.stringContaining("write below holds/"),
  });
  expect(check(NOTE, 6.5).risk?.isUrgent).toBe(true);
  expect(check(NOTE, 8).risk).toMatchObject({
    message: expect.stringContaining(`were safe until ${until}`),
    isUrgent: true,
  });
});

test("the latest point of a cluster that is gone stays safe", () => {
  const { store, check } = fixture();
  expect(check(NOTE, 100, null).risk).toEqual({
    message: expect.stringContaining(timeText(104 * DAY_MS)),
    isUrgent: false,
  });
  expect(store.keys("holds/")).toEqual([]);
});

test("the first point of a backup is safe only until it can be thinned out", () => {
  const backup = new EmptyBackup();
  for (const timeMs of [0, 1]) backup.addPoint(timeMs, HONORS);
  const { risk } = backup.store.run(protect(backup.bucket, { ...NOTE, round: 1 }, null, 2));
  expect(risk?.message).toContain(timeText(DAY_MS + 1));
});

test.each([
  ["only segments", 0, 1, 6],
  ["packs that an earlier point has too", 1, 1, 6],
  ["packs that no earlier point has", 2, 1, 3],
  ["objects of an unknown kind", undefined, 1, 3],
  ["the packs of a point that is the last of its hour", 2, HOUR_MS, 6],
])("without a hold, says until when %s are safe", (_name, packRound, nextAfterMs, day) => {
  const { backup, check } = fixture();
  backup.addPoint(2 * DAY_MS + nextAfterMs, HONORS);
  expect(check({ ...NOTE, packRound }, 2, null).risk?.message).toContain(timeText(day * DAY_MS + nextAfterMs));
});

test.each([2, undefined])("no earlier point serves for the packs of a thinned one (round %s)", (round) => {
  const { backup, store, points, check } = fixture();
  backup.addPoint(3 * DAY_MS, HONORS);
  store.remove(pointKey(points[1]!));
  const first = check({ ...NOTE, round, packRound: 2 }, 3);
  expect(first).toMatchObject({
    risk: { message: expect.stringMatching(/may have been deleted; what is left is held/), isUrgent: true },
    note: { isSafe: undefined },
  });
  expect(check(first.note, 4)).toEqual(first);
  expect(store.keys("holds/")).toEqual(["new.1-", "new.3-"].map((name) => expect.stringContaining(name)));
});

test("a hold that is older than the borrowed packs is not enough", () => {
  const { check } = fixture();
  const { note } = check({ clusterId: "new" }, 3);
  expect(note.hold).toContain("new.1-");
  expect(check({ ...note, packRound: 2, isSafe: undefined }, 3)).toMatchObject({
    risk: null,
    note: { hold: expect.stringContaining("new.2-") },
  });
});

test("a removed hold that cannot be replaced is urgent", () => {
  const { backup, store, check } = fixture();
  const { note } = check(NOTE, 3);
  store.remove(note.hold!);
  backup.denyWrites();
  const urgent = {
    message: expect.stringContaining("the hold was removed"),
    isUrgent: true,
    remedy: expect.stringContaining("holds/"),
  };
  expect(check(check(note, 3).note, 3).risk).toEqual(urgent);
});

test("a hold is not trusted until the source honors it", () => {
  const { backup, store, check } = fixture({});
  const { note, risk } = check(NOTE, 2);
  expect(risk?.message).toMatch(new RegExp(`does not honor holds.*${timeText(9 * DAY_MS)}, if .* default retention`));
  expect(risk?.remedy).toContain("finalize the upgrade");
  backup.addPoint(3 * DAY_MS, HONORS);
  expect([check(note, 3).risk, store.keys("holds/").length]).toEqual([null, 1]);
});

test("an earlier point serves for one that was thinned out, and a later one only for what is left", () => {
  const { backup, store, points, check } = fixture();
  backup.addPoint(3 * DAY_MS, HONORS);
  store.remove(pointKey(points[1]!));
  expect(check(NOTE, 3)).toMatchObject({ risk: null, note: { hold: expect.stringContaining("new.1-") } });
  store.remove(pointKey(points[0]!));
  expect(check({ ...NOTE, clusterId: "late" }, 3)).toMatchObject({
    risk: { message: expect.stringMatching(/has expired.*what is left is held/), isUrgent: true, remedy: undefined },
    note: { hold: expect.stringContaining("late.3-"), isSafe: undefined },
  });
});

test("nothing is written if the store has no backup", () => {
  const { store, bucket } = new EmptyBackup();
  expect(store.run(protect(bucket, NOTE, "host", 0)).risk).toMatchObject({
    isUrgent: true,
    remedy: expect.stringContaining("check the mount"),
  });
  expect(store.keys()).toEqual([]);
});
