/** The rules for topics that are less durable than the cluster's size and configuration suggest. */
import { type BrokerOptions, ownTopicConfig, UNCLEAN_ELECTIONS } from "../config/index.ts";
import { command, type Finding, problem } from "../finding.ts";
import { ALL_NODES, type MetadataImage, mayHaveCopiedDefaults, type TopicImage } from "../metadata/index.ts";

/** The startup settings with which topics are compared. */
export type ConfiguredDurability = Pick<BrokerOptions, "uncleanElections">;

/** Only a note, because a copied default cannot be distinguished from an override that the operator wants. */
export function checkUncleanElections(
  topic: TopicImage,
  image: MetadataImage,
  configured: ConfiguredDurability,
): Finding | null {
  const { name, configs } = topic;
  if (!mayHaveCopiedDefaults(topic) || ownTopicConfig(UNCLEAN_ELECTIONS, configs) !== true) return null;
  const clusterWide = ownTopicConfig(UNCLEAN_ELECTIONS, image.nodeConfigs.get(ALL_NODES) ?? new Map());
  if (clusterWide ?? configured.uncleanElections) return null;
  return problem("uncleanElections", {
    isProblem: false,
    topic: name,
    message: `topic ${name} allows unclean elections, which can lose records, although they are off by default`,
    advice: "an earlier release may have copied the setting from a node's file; delete it if it is unintended",
    commands: [command("configs", "delete", "--topic", name, UNCLEAN_ELECTIONS)],
  });
}
