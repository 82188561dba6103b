import { expect, test } from "vitest";
import { unreadableText } from "./unreadable.ts";

test("names each partition and each range of offsets once", () => {
  const page = [
    { partition: 2, offsets: null },
    { partition: 0, offsets: { first: "3", last: "9" } },
  ];
  expect(unreadableText([...page, ...page])).toBe(
    "This list is incomplete. Partition 2 could not be read; a node may be down. Offsets 3 to 9 are not shown " +
      "for partition 0: it has corrupt data there, or the disk failed. See the Cluster view for details.",
  );
});
