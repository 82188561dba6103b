import { describe, expect, it } from "vitest";
import { ByteReader, ByteWriter } from "./bytes.ts";

describe("ByteWriter", () => {
  it.each(["uint32", "uint53"] as const)("grows when a %s crosses the end of its buffer at any position", (kind) => {
    for (let lead = 0; lead < 16; lead++) {
      const writer = new ByteWriter();
      writer.ascii("x".repeat(lead));
      for (let value = 0; value < 3000; value++) writer[kind](value);
      const reader = new ByteReader(writer.bytes);
      expect(reader.ascii()).toBe("x".repeat(lead));
      const read = Array.from({ length: 3000 }, () => reader[kind]());
      expect(read.filter((value, at) => value !== at)).toEqual([]);
    }
  });
});
