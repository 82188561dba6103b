import { Codec, int32, string, uint16 } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { INTRODUCTION, type Introduction } from "./peer-requests.ts";

/** The request and response schemas of version 0.1.0. */
const address = { nodeId: int32(), host: string(), port: uint16() } as const;
const ONLY = { versions: "0", flexible: "0+" } as const;
const oldRequest = new Codec({ name: "Introduction", ...ONLY, fields: { ...address, directoryId: string() } });

const at = (port: number) => ({ host: "host", port });

const REQUEST: Introduction = {
  nodeId: 1,
  directoryId: "directory",
  address: at(1),
  bootstraps: false,
  hasEvidence: false,
  clientSecurity: 0,
  clusterInstanceId: 0,
  incarnation: 7,
  directoryStarts: 1,
};

it("round-trips its request and decodes the requests of older nodes", () => {
  expect(INTRODUCTION.body.decode(INTRODUCTION.body.encode({ ...REQUEST, bootstraps: true }))).toEqual({
    ...REQUEST,
    bootstraps: true,
  });
  const old = oldRequest.encode({ nodeId: 1, directoryId: "directory", ...at(1) }, 0);
  const read = { ...REQUEST, incarnation: 0, directoryStarts: 0 };
  expect(INTRODUCTION.body.decode(old)).toEqual(read);
});
