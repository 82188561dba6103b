import { decodeRequest, decodeRequestBody, ProtocolError } from "@chronik/kafka-protocol";
import { allApis } from "@chronik/kafka-protocol/internal";
import { SeededRandom } from "@chronik/testkit";
import { describe, expect, it } from "vitest";
import { CORRELATION_ID, writeRequest } from "./request-writer.ts";
import { KnownValues } from "./values.ts";

const TARGETS = [...allApis.values()].flatMap((api) =>
  Array.from({ length: api.versionMax - api.versionMin + 1 }, (_, i) => ({ api, version: api.versionMin + i })),
);

function decode(frame: Uint8Array): unknown {
  const header = decodeRequest(frame);
  expect(header).toMatchObject({ correlationId: CORRELATION_ID, clientId: "fuzz" });
  return decodeRequestBody(header.api!, frame, header);
}

describe("the requests of npm run verify fuzz", () => {
  it("decode if they are not mutated, so that they reach the handler of every API", () => {
    const random = new SeededRandom(1);
    for (const target of TARGETS) {
      for (let round = 0; round < 5; round++) {
        const frame = writeRequest(target, new KnownValues(), random, { odd: 0, broken: 0 });
        expect(decode(frame), `${target.api.name} v${target.version}`).toBeDefined();
      }
    }
  });

  it("are rejected only for their format if mutated, and often not at all", () => {
    const random = new SeededRandom(2);
    let readable = 0;
    for (const target of TARGETS) {
      const frame = writeRequest(target, new KnownValues(), random, { odd: 0.1, broken: 0.05 });
      try {
        decode(frame);
        readable++;
      } catch (error) {
        expect(error).toBeInstanceOf(ProtocolError);
      }
    }
    expect(readable).toBeGreaterThan(TARGETS.length / 4);
    expect(readable).toBeLessThan(TARGETS.length);
  });

  it("are the same for the same seed", () => {
    const write = () => {
      const [random, known] = [new SeededRandom(3), new KnownValues()];
      return TARGETS.map((target) => writeRequest(target, known, random).toString("hex"));
    };
    expect(write()).toEqual(write());
  });
});
