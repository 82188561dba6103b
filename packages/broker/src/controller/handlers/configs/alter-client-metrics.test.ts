import {
  alterConfigs,
  describeConfigs,
  errorCodes,
  incrementalAlterConfigs,
  listConfigResources,
} from "@chronik/kafka-protocol";
import { beforeEach, expect, it } from "vitest";
import { CONFIG_RESOURCE } from "../../../config/resource-types.ts";
import { decodeBackupImage, encodeBackupImage } from "../../../inspect/backup-image.ts";
import { AdoptedMetadata } from "../../../inspect/index.ts";
import { SUBSCRIPTION_LENGTH_MAX, SUBSCRIPTIONS_MAX } from "../../../metadata/apply/alter-client-metrics.ts";
import { LEVELS } from "../../../metadata/feature-level.ts";
import { EMPTY_IMAGE } from "../../../metadata/image.ts";
import { SimClient } from "../../../testing/sim-client.ts";
import { SimNode } from "../../../testing/sim-node.ts";

const { INVALID_CONFIG, INVALID_REQUEST, NONE, POLICY_VIOLATION } = errorCodes;
const resourceType = CONFIG_RESOURCE.clientMetrics;
const [SET, DELETE, APPEND] = [0, 1, 2];

let sim: SimNode;
let client: SimClient;

beforeEach(() => {
  sim = new SimNode({ seed: 3 });
  sim.start();
  client = new SimClient(sim);
});

function alter(resourceName: string, name: string, value: string | null, configOperation = SET, validateOnly = false) {
  const resources = [{ resourceType, resourceName, configs: [{ name, configOperation, value }] }];
  return client.ask(incrementalAlterConfigs, { resources, validateOnly })!.responses[0]!.errorCode;
}

function described(resourceName: string) {
  const resources = [{ resourceType, resourceName, configurationKeys: null }];
  const { errorCode, configs } = client.ask(describeConfigs, { resources })!.results[0]!;
  return errorCode || configs.map(({ name, value, configSource }) => [name, value, configSource]);
}

function listed(): string[] {
  return client.ask(listConfigResources, {}, { version: 0 })!.configResources.map(({ resourceName }) => resourceName);
}

it("stores a subscription across a restart, until its last value is deleted", () => {
  expect([alter("all", "metrics", "*"), alter("dry", "metrics", "*", SET, true)]).toEqual([NONE, NONE]);
  sim.cutPower();
  sim.start();
  expect(listed()).toEqual(["all"]);
  expect(described("all")).toEqual([
    ["interval.ms", "300000", 5],
    ["match", "", 5],
    ["metrics", "*", 7],
  ]);
  const resources = [{ resourceType, resourceName: "all", configs: [{ name: "interval.ms", value: "100" }] }];
  client.ask(alterConfigs, { resources });
  expect(described("all")).toContainEqual(["metrics", "", 5]);
  expect(alter("all", "interval.ms", null, DELETE)).toBe(NONE);
  expect(listed()).toEqual([]);
});

it("validates as Kafka does", () => {
  const cases: [name: string, value: string, error: number][] = [
    ["interval.ms", "99", INVALID_REQUEST],
    ["interval.ms", "3600001", INVALID_REQUEST],
    ["interval.ms", "x", INVALID_CONFIG],
    ["toString", "1", INVALID_REQUEST],
    ["metrics", "a,,b", INVALID_CONFIG],
    ["metrics", "", NONE],
    ["match", "a=b", INVALID_CONFIG],
    ["match", "client_id", INVALID_CONFIG],
    ["match", "client_id=", INVALID_CONFIG],
    ["match", "client_id=a=b", INVALID_CONFIG],
    ["match", "client_id=(", INVALID_CONFIG],
    ["match", String.raw`client_id=(?i)a.*+(?>b)\Q(\E\(, client_source_port=\d+`, NONE],
  ];
  expect(cases.map(([name, value]) => [name, value, alter("s", name, value)])).toEqual(cases);
  expect(alter("s", "metrics", "x", APPEND)).toBe(INVALID_CONFIG);
  expect([alter("", "metrics", "*"), described("")]).toEqual([INVALID_REQUEST, INVALID_REQUEST]);
});

it("bounds the size and the number of subscriptions", () => {
  expect(alter("s", "metrics", "x".repeat(SUBSCRIPTION_LENGTH_MAX))).toBe(INVALID_CONFIG);
  for (let index = 0; index < SUBSCRIPTIONS_MAX; index++) alter(`s${index}`, "metrics", "*");
  expect([alter("more", "metrics", "*"), alter("s0", "metrics", "a")]).toEqual([POLICY_VIOLATION, NONE]);
});

it("restores subscriptions from the snapshot in a backup", () => {
  const clientMetrics = new Map([["all", new Map([["metrics", "*"]])]]);
  const backup = encodeBackupImage({ ...EMPTY_IMAGE, featureLevel: LEVELS.oldest, clientMetrics });
  const restored = new AdoptedMetadata({ nodeId: 1, directoryId: "directory", incarnation: "incarnation" });
  restored.restore(decodeBackupImage(backup));
  expect(restored.image).toMatchObject({ clientMetrics });
});
