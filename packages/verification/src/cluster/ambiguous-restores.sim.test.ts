/** Restores and checks of a backup that must not succeed. */
import { listPoints, planRestore, planVerification, requireUnambiguousPoint, verifyLogs } from "@chronik/backup";
import { expect, it } from "vitest";
import { BackedUpCluster } from "./testing/backed-up-cluster.ts";

const TOPIC = "orders";

/** Creates the topic with one record, and deletes it. Returns the time of that, once it has its final point. */
function createAndDelete(rig: BackedUpCluster, value: string): number {
  const topicId = rig.create(TOPIC, [1]);
  rig.client.produceAcked(TOPIC, [value]);
  rig.delete(TOPIC);
  const { timeMs } = rig.image.deletedTopics!.get(topicId)!.deleted!;
  rig.world.until(() => rig.image.deletedTopics === undefined);
  return timeMs;
}

function removeObject({ store }: BackedUpCluster, text: string): void {
  const [key] = [...store.objects].findLast(([, { bytes }]) => Buffer.from(bytes).includes(text))!;
  store.objects.delete(key);
}

it("the restore of a name that several deleted topics had needs a time", () => {
  const rig = new BackedUpCluster({}, { nodeCount: 1 });
  const atMs = createAndDelete(rig, "original");
  createAndDelete(rig, "re-created");
  expect(rig.restore(TOPIC).failure?.message).toContain(`--at ${new Date(atMs).toISOString()} for the one before it`);
  expect(rig.restore(TOPIC, { atMs }).failure).toBeNull();
  rig.delete(TOPIC);
  expect([rig.restore(TOPIC).failure, rig.client.consume(TOPIC)]).toEqual([null, ["original"]]);
});

it("the restore of a topic does not pass over its damaged final point", () => {
  const rig = new BackedUpCluster({}, { nodeCount: 1 });
  rig.create(TOPIC, [1]);
  rig.storePoint();
  rig.client.produceAcked(TOPIC, ["last"]);
  rig.delete(TOPIC);
  rig.world.until(() => rig.image.deletedTopics === undefined);
  rig.storePoint();
  removeObject(rig, '"deleted":[');
  expect(rig.restore(TOPIC).failure?.message).toContain("is damaged, and may have the last state of topic orders");
});

it("the restore of a cluster does not pass over newer partial points", () => {
  const rig = new BackedUpCluster();
  rig.create("offline", [3]);
  rig.create(TOPIC, [1]);
  rig.storePoint();
  rig.world.cluster.machine(3).kill();
  rig.client.produceAcked(TOPIC, ["newer"]);
  rig.world.until(() => rig.image.backupHead!.endsWith("-partial"), 60_000);
  rig.world.queue.runFor(1000);
  const restore = (choice: { atMs?: number; allowPartial?: true }) =>
    rig.read(function* (bucket) {
      yield* requireUnambiguousPoint(yield* planRestore(bucket, choice), choice.atMs);
    });
  expect(() => restore({})).toThrow("add --allow-partial to restore the partial one, or specify --at");
  restore({ allowPartial: true });
  restore({ atMs: rig.read(listPoints).findLast(({ isComplete }) => isComplete)!.timeMs });
});

it.each([
  ["its records", "last order"],
  ["its final point", '"deleted":['],
])("the status and a verification report a deleted topic that lacks %s", (_, text) => {
  const rig = new BackedUpCluster({ ageMsMax: 3000, retentionMs: 280_000 }, { nodeCount: 1 });
  createAndDelete(rig, "last order");
  rig.storePoint();
  const verify = () =>
    rig.read(function* (bucket) {
      const finals = (yield* listPoints(bucket)).filter(({ finalOf }) => finalOf !== undefined);
      const plan = yield* planRestore(bucket, {});
      const { logs, problems } = yield* planVerification(plan, finals);
      return [...problems, ...(yield* verifyLogs(plan, logs, () => {})).map(({ message }) => message)];
    });
  const findings = () => {
    rig.world.queue.runFor(12_000);
    return rig.findings(/Backup/);
  };
  expect([verify(), findings()]).toEqual([[], []]);
  removeObject(rig, text);
  const missing = [expect.stringContaining("is missing")];
  expect([verify(), findings()]).toEqual([missing, missing]);
  rig.store.objects.delete([...rig.store.objects.keys()].find((key) => key.endsWith("-final"))!);
  expect([verify(), findings()]).toEqual([[], []]);
});
