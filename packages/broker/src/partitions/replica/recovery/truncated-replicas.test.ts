import type { PartitionLog } from "@chronik/wal";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { expect, test } from "vitest";
import { EMPTY_IMAGE } from "../../../metadata/index.ts";
import { TruncatedReplicas } from "./truncated-replicas.ts";

const KEY = { topicId: "a".repeat(32), partition: 3 };
const ignore = () => {};

test("a truncated log is reported at every start until a registration has reported it online", () => {
  const disk = new SimDisk(new SimScheduler(new SeededRandom(1)));
  disk.makeFolder("/data");
  disk.open(`/data/truncated.${KEY.topicId}.3`, "create").close();
  const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
  const start = (state: PartitionLog["state"]) => {
    const wal = { partition: () => ({ state, logEndOffset: 10 }) as PartitionLog };
    return new TruncatedReplicas({ disk, dataDir: "/data", wal, logger });
  };
  expect(start("online").list(EMPTY_IMAGE, 1)).toEqual([{ ...KEY, endOffset: 10 }]);
  start("quarantined").registered();
  const replicas = start("online");
  expect(replicas.list(EMPTY_IMAGE, 1)).toHaveLength(1);
  replicas.registered();
  expect(start("online").list(EMPTY_IMAGE, 1)).toEqual([]);
});
