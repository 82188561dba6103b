import { expect, it } from "vitest";
import type { Span } from "../bucket/chain.ts";
import { borrowedFindings } from "./borrowed.ts";
import { encodeSealed, NOTHING_SEALED } from "./sealed-index.ts";

it.each([
  [70, "70 bytes"],
  [8300, "8.1 KiB"],
  [140 * 2 ** 30, "140 GiB"],
])("reports %i borrowed bytes as %s", (dataBytes, text) => {
  const extent = { object: "1-0123456789ab", position: 0, size: 1, crc: 0 };
  const offsets = { baseOffset: 0, endOffset: 5, maxTimestamp: 0 };
  const span: Span = { ...extent, ...offsets, level: 0, isPage: false, dataBytes, aborts: [] };
  const home = { directory: "old/", location: "s3://backups/old" };
  const sealed = encodeSealed({ ...NOTHING_SEALED, endOffset: 5, spans: [span] }, home);
  const topic = { name: "clicks", topicId: "id", partitions: [{ partition: 0, sealed, tieredStartOffset: 0 }] };
  const [finding] = borrowedFindings({ topics: new Map([["id", topic]]) } as never, "new/", true);
  expect(finding!.message).toContain(`reads ${text} of tiered records`);
});
