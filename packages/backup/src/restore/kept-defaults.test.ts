import type { TopicImage } from "@chronik/broker/internal";
import { expect, it } from "vitest";
import { keptDefaults } from "./kept-defaults.ts";

const policy = (value: string) => ({ "log.cleanup.policy": value });

it.each([
  ["a limit that is lower now", {}, { "log.retention.ms": "-1" }, [{}], { "retention.ms": "-1" }],
  ["no limit that is higher now", {}, { "log.retention.bytes": "5" }, [{}], {}],
  ["a limit that one node lowers", {}, {}, [{}, { "log.retention.bytes": "5" }], { "retention.bytes": "-1" }],
  ["nothing that the topic sets", { "retention.ms": "9" }, {}, [{ "log.retention.ms": "1" }], {}],
  ["a policy that has gained an action", {}, policy("compact"), [{}], { "cleanup.policy": "compact" }],
  ["no policy that has lost an action", {}, policy("compact,delete"), [{}], {}],
  [
    "a tiered topic without retention",
    { "remote.storage.enable": "true" },
    policy("compact"),
    [{}],
    { "cleanup.policy": "" },
  ],
])("keeps %s", (_name, configs, earlier, current, expected) => {
  const topic = { configs: new Map(Object.entries(configs)) } as unknown as TopicImage;
  expect(Object.fromEntries(keptDefaults(topic, earlier, current))).toEqual(expected);
});
