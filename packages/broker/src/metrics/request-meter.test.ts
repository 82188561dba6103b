import { apis, errorCodes, fetch, metadata, produce } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { RequestMeter } from "./request-meter.ts";

function meterAt(times: readonly number[]): RequestMeter {
  const left = [...times];
  return new RequestMeter({ monotonicMs: () => left.shift()! });
}

it("counts versions, times, throttling and every error code in a response", () => {
  const meter = meterAt([0, 5, 10, 11]);
  const partition = (errorCode: number) => ({ index: 0, errorCode, baseOffset: 1 });
  const partitionResponses = [partition(errorCodes.NOT_LEADER_OR_FOLLOWER), partition(0), { index: 1 }];
  meter.responded(produce, 9, meter.nowMs(), { responses: [{ name: "t", partitionResponses }], throttleTimeMs: 250 });
  meter.responded(produce, 12, meter.nowMs(), null);
  const [counted] = meter.apis();
  expect(counted?.api).toBe(produce);
  expect([counted?.requests[9], counted?.requests[12], counted?.times.count, counted?.times.sumMs]).toEqual([
    1, 1, 2, 6,
  ]);
  expect([...counted!.errors()]).toEqual([
    { code: errorCodes.NONE, count: 2 },
    { code: errorCodes.NOT_LEADER_OR_FOLLOWER, count: 1 },
  ]);
  expect([counted?.throttled, counted?.throttledMs]).toEqual([1, 250]);
});

it("finds errors at every depth, and lists that are null", () => {
  const meter = meterAt([0, 0, 0, 0]);
  meter.responded(metadata, 12, 0, { errorCode: 3, topics: [{ errorCode: 3, partitions: [{ errorCode: -1 }] }] });
  meter.responded(fetch, 12, 0, { errorCode: 70, responses: null });
  expect(meter.apis().map((api) => [api.api.name, ...api.errors()])).toEqual([
    ["Fetch", { code: 70, count: 1 }],
    ["Metadata", { code: -1, count: 1 }, { code: 3, count: 2 }],
  ]);
});

it("accepts an empty response of every API", () => {
  const meter = meterAt(Array.from(apis, () => 0));
  for (const api of apis.values()) meter.responded(api, api.versionMax, 0, {});
  expect(meter.apis()).toHaveLength(apis.size);
});

it("separates a fetch's latency from its wait for records", () => {
  const meter = meterAt([530, 541]);
  meter.responded(fetch, 12, 0, null, 500);
  meter.responded(fetch, 12, 531, null);
  const { times, latencies } = meter.of(fetch)!;
  expect([times.sumMs, latencies.sumMs, latencies.count]).toEqual([540, 40, 2]);
  expect(meter.of(produce)).toBeUndefined();
});
