import type { Logger } from "@chronik/broker";
import type { Notice } from "./driver.ts";
import type { S3Location, StoreLocation } from "./store-url.ts";

/** What the threads of a process have learned about their buckets. Each fact is logged once. */
export class StoreNotices {
  readonly #logger: Pick<Logger, "info"> | undefined;
  readonly #regions = new Map<string, string>();
  readonly #logged = new Set<string>();

  constructor(logger?: Pick<Logger, "info">) {
    this.#logger = logger;
  }

  add(location: StoreLocation, { message, region }: Notice): void {
    if (location.kind !== "s3") return;
    if (region !== undefined) this.#regions.set(bucketOf(location), region);
    const fact = `${bucketOf(location)} ${message}`;
    if (!this.#logged.has(fact)) this.#logger?.info(message, { bucket: location.bucket });
    this.#logged.add(fact);
  }

  /** Returns the location with which a new thread starts. */
  withKnownRegion(location: StoreLocation): StoreLocation {
    if (location.kind !== "s3") return location;
    return { ...location, region: this.#regions.get(bucketOf(location)) ?? location.region };
  }
}

function bucketOf({ endpoint = "", bucket }: S3Location): string {
  return `${endpoint} ${bucket}`;
}
