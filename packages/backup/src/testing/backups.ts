import { ManualTime } from "@chronik/testkit";
import { Bucket, objectName } from "../bucket/bucket.ts";
import { type PointName, publishPoint } from "../bucket/catalog.ts";
import { type PointHeader, writeListing } from "../bucket/point.ts";
import { MemoryStore } from "./memory-store.ts";

/** A backup whose restore points are empty. */
export class EmptyBackup {
  readonly store: MemoryStore;
  readonly bucket: Bucket;
  #round = 0;

  constructor(time: ManualTime = new ManualTime()) {
    this.store = new MemoryStore(time);
    this.bucket = new Bucket(this.store, "");
  }

  addPoint(timeMs: number, header: Partial<PointHeader> = {}): PointName {
    const round = ++this.#round;
    const name = { round, timeMs, object: objectName(round, "0".repeat(32)), isComplete: true };
    this.store.run(writeListing(this.bucket, name.object, header, new Map()));
    this.store.run(publishPoint(this.bucket, name));
    return name;
  }

  denyWrites(): void {
    const error = Object.assign(new Error("access denied"), { isPermanent: true });
    this.store.network = (verb) => ({ delayMs: 1, error: verb === "put" || verb === "delete" ? error : undefined });
  }
}
