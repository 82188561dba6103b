import { expect, it } from "vitest";
import { RecordingLogger } from "../testing/recording-connection.ts";
import { imageDelta } from "./delta.ts";
import { EMPTY_IMAGE, type MetadataImage } from "./image.ts";
import { logIgnoredConfigs } from "./log-ignored-configs.ts";
import { PersistentMap } from "./persistent-map.ts";

/** Two topics and one group. */
function imageWith(ofTopics: Record<string, string>, ofGroup: Record<string, string>): MetadataImage {
  const configs = new Map(Object.entries(ofTopics));
  return {
    ...EMPTY_IMAGE,
    topics: PersistentMap.of(["a", "b"].map((name) => [name, { topicId: name, name, partitions: [], configs }])),
    groupConfigs: PersistentMap.of([["g", { groupId: "g", configs: new Map(Object.entries(ofGroup)) }]]),
  };
}

function warnings(before: MetadataImage, after: MetadataImage) {
  const logger = new RecordingLogger();
  logIgnoredConfigs(logger, { before, after }, imageDelta(before, after));
  return logger.lines.map(({ fields }) => fields);
}

it("warns once per name about new values that have no effect", () => {
  const ofTopics = { "segment.index.bytes": "100", "segment.jitter.ms": "0" };
  const ofGroup = { "streams.num.standby.replicas": "1", "consumer.session.timeout.ms": "50000" };
  const first = imageWith(ofTopics, ofGroup);
  expect(warnings(EMPTY_IMAGE, first)).toMatchObject([
    { name: "segment.index.bytes", value: "100", others: 1 },
    { group: "g", name: "streams.num.standby.replicas", reason: "streams groups are not supported" },
  ]);
  const second = imageWith({ ...ofTopics, "segment.jitter.ms": "5" }, ofGroup);
  expect(warnings(first, second)).toMatchObject([{ name: "segment.jitter.ms" }]);
});
