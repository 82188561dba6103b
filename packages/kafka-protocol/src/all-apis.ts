import type { AnyApi } from "./api.ts";
import { apis } from "./apis.ts";
import { operations } from "./operations/index.ts";

/** Kafka's APIs and Chronik's operations, by key. */
export const allApis: ReadonlyMap<number, AnyApi> = new Map([...apis, ...operations]);
