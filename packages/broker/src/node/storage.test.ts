import { expect, it } from "vitest";
import { journalSizes } from "./storage.ts";

const MIB = 1024 * 1024;

it.each([
  ["a small one", MIB, 64, 8],
  ["Kafka's default", 100 * MIB, 101, 5],
  ["none", 2 ** 31 - 1, 256, 2],
])(
  "a journal file holds the largest batch if the request limit is %s",
  (_, requestBytesMax, fileMib, readyFilesMax) => {
    expect(journalSizes(requestBytesMax)).toMatchObject({ fileBytes: fileMib * MIB, readyFilesMax });
  },
);
