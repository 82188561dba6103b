import { expect, test } from "vitest";
import "../../index.ts";
import { watchingResources } from "../../sandbox/async-resources.ts";
import { runSeed } from "../run.ts";
import { settingsOf } from "../settings.ts";
import { kafkajsTransactions, platformaticService, queueService } from "../testing/client-services.ts";
import { activitiesOf } from "./activity.ts";
import { activityText } from "./activity-text.ts";

test.for([
  {
    client: "KafkaJS",
    options: kafkajsTransactions,
    lines: [
      /^is assigned in-0, in-1, in-2 in group workers$/,
      /^starts reading in-\d at offset 0$/,
      /^fetches in-\d@0/,
      /^sends a record with key order-0 to out-\d@\d+ in a transaction$/,
      /^commits offset 1 of in-\d in a transaction$/,
      /^commits its transaction$/,
    ],
  },
  {
    client: "Platformatic",
    options: platformaticService("gzip"),
    lines: [
      /^sends a record with key order-0 to orders-\d@0$/,
      /^fetches orders-\d@0/,
      /^commits offset 1 of orders-\d$/,
    ],
  },
  {
    client: "the job queue",
    // With a dead-letter topic, the worker writes the dead letter and accepts the job.
    options: queueService("gzip", false),
    lines: [/^fetches jobs-\d@0/, /^accepts jobs-\d@\d/, /^releases jobs-\d@\d/, /^rejects jobs-\d@0$/],
  },
])("decodes the traffic of $client", { tags: "long" }, async ({ options, lines }) => {
  const { journal } = await watchingResources(() => runSeed(1, [], settingsOf(options)));
  const activities = activitiesOf(journal);
  expect(activities.filter(({ kind }) => kind === "undecodable")).toEqual([]);
  const texts = activities.map(activityText);
  for (const line of lines) expect(texts).toContainEqual(expect.stringMatching(line));
});
