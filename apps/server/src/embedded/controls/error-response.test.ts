import { errorCodes, type Fields } from "@chronik/kafka-protocol";
import { allApis } from "@chronik/kafka-protocol/internal";
import { describe, expect, it } from "vitest";
import { errorIn, errorResponse } from "./error-response.ts";

const ID = "0".repeat(31);

/** Builds a request with two elements in each array, each with a distinct name or number. */
function sample(fields: Fields, version: number, at = 1): Record<string, unknown> {
  const present = Object.entries(fields).filter(
    ([, { versions }]) => version >= versions.min && version <= versions.max,
  );
  return Object.fromEntries(present.map(([name, field]) => [name, sampleValue(field, version, at)]));
}

function sampleValue(field: Fields[string], version: number, at: number): unknown {
  if (field.fields !== null) return sample(field.fields, version, at);
  if (field.element !== null) return [1, 2].map((each) => sampleValue(field.element!, version, each));
  if (field.kind === "string") return `name-${at}`;
  if (field.kind === "uuid") return `${ID}${at}`;
  if (field.kind === "bool") return true;
  return field.kind === "bytes" || field.kind === "records" ? new Uint8Array(3) : at;
}

const versions = [...allApis.values()].flatMap((api) =>
  Array.from({ length: api.versionMax - api.versionMin + 1 }, (_, index) => ({ api, version: api.versionMin + index })),
);

it.each(versions)("builds an error response for $api.name v$version", ({ api, version }) => {
  const request = api.request.decode(api.request.encode(sample(api.request.fields, version), version), version);
  const response = errorResponse(api, version, request, errorCodes.UNKNOWN_SERVER_ERROR);
  const received = api.response.decode(api.response.encode(response, version), version);
  expect(errorIn(api, received)).toBe(errorCodes.UNKNOWN_SERVER_ERROR);
});

it("looks for errors only in fields of the response schema", () => {
  const fetch = [...allApis.values()].find(({ name }) => name === "Fetch")!;
  const partition = {
    partitionIndex: 0,
    errorCode: 0,
    get partition() {
      return expect.unreachable();
    },
  };
  const response = (...partitions: object[]) => ({ errorCode: 0, responses: [{ topic: "t", partitions }] });
  expect(errorIn(fetch, response(partition))).toBe(0);
  const failed = { partitionIndex: 1, errorCode: errorCodes.OFFSET_OUT_OF_RANGE };
  expect(errorIn(fetch, response(partition, failed))).toBe(errorCodes.OFFSET_OUT_OF_RANGE);
});

describe("an error response", () => {
  const response = (name: string, version: number) => {
    const api = [...allApis.values()].find((each) => each.name === name)!;
    const request = api.request.decode(api.request.encode(sample(api.request.fields, version), version), version);
    return errorResponse(api, version, request, errorCodes.REQUEST_TIMED_OUT);
  };
  const failed = { errorCode: errorCodes.REQUEST_TIMED_OUT };

  it("lists every requested partition", () => {
    const partitionResponses = [
      { index: 1, ...failed },
      { index: 2, ...failed },
    ];
    expect(response("Produce", 9)).toMatchObject({
      responses: [
        { name: "name-1", partitionResponses },
        { name: "name-2", partitionResponses },
      ],
    });
    expect(response("Produce", 13)).toMatchObject({ responses: [{ topicId: `${ID}1` }, { topicId: `${ID}2` }] });
    expect(response("Fetch", 11)).toMatchObject({
      responses: [{ topic: "name-1", partitions: [{ partitionIndex: 1, ...failed }, {}] }, {}],
    });
    expect(response("OffsetFetch", 1)).toMatchObject({
      topics: [{ partitions: [{ partitionIndex: 1, ...failed }, {}] }, {}],
    });
  });

  it("lists every topic, group or resource", () => {
    expect(response("CreateTopics", 7)).toMatchObject({ topics: [{ name: "name-1", ...failed }, { name: "name-2" }] });
    expect(response("DeleteTopics", 5)).toMatchObject({ responses: [{ name: "name-1", ...failed }, {}] });
    expect(response("DeleteGroups", 2)).toMatchObject({ results: [{ groupId: "name-1", ...failed }, {}] });
    expect(response("FindCoordinator", 4)).toMatchObject({ coordinators: [{ key: "name-1", ...failed }, {}] });
    expect(response("OffsetFetch", 8)).toMatchObject({ groups: [{ groupId: "name-1", ...failed }, {}] });
    expect(response("AlterReplicaLogDirs", 2)).toMatchObject({ results: [{ topicName: "name-1" }, {}, {}, {}] });
  });

  it("uses the top-level error code if the schema has one", () => {
    expect(response("JoinGroup", 5)).toEqual({ ...failed });
    expect(response("ElectLeaders", 2)).toMatchObject(failed);
  });
});
