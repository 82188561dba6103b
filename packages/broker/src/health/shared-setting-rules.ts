/** Compares a node's own configuration with the values that the cluster uses, or will use after an upgrade. */
import {
  AUTHORIZER,
  MIN_ISR,
  ownValue,
  SHARED_SETTINGS,
  type StartOptions,
  statedSettings,
  unsetValue,
} from "../config/index.ts";
import { createFinding, type Finding } from "../finding.ts";
import {
  ALL_NODES,
  expectedSettings,
  type MetadataImage,
  sharesSettings,
  statementOf,
  type TopicImage,
  unsharedSettings,
} from "../metadata/index.ts";
import { checkSingleCopy } from "./durability-rules.ts";

/** A running node and `chronik config check` both apply these rules. */
export function* checkSharedSettings(image: MetadataImage, options: StartOptions): Iterable<Finding> {
  if (image.nodes.size === 0) return;
  const stated = statedSettings(options);
  const expected = expectedSettings(image, options);
  if (!sharesSettings(image) && image.nodes.size > 1) {
    const message = "finalizing the upgrade will make writes with acks=1 wait for their commit, like acks=all";
    const advice = "a topic can then opt out with leader.only.acks.enable=true";
    yield createFinding("changingSetting", { message, advice });
  }
  const others = [...image.nodes.keys()].filter((nodeId) => nodeId !== options.nodeId);
  for (const name of SHARED_SETTINGS.keys()) {
    if (image.nodeConfigs.get(ALL_NODES)?.has(name)) continue;
    const value = expected.get(name) ?? unsetValue(name);
    if (!sharesSettings(image)) {
      const present = unsharedSettings(stated).get(name) ?? unsetValue(name);
      if (present !== value) yield* describeChange(image, options, { name, present, value });
      continue;
    }
    const own = ownValue(options, name);
    if (own === value) continue;
    const used = `the cluster uses ${setting(name, value)}`;
    if (stated.has(name)) {
      yield overruled(`${used} instead of ${setting(name, own)}, because other nodes do not set that`, name, "set");
    } else if (!others.some((nodeId) => statementOf(image, nodeId)?.has(name))) {
      yield overruled(`${used}, which no node sets anymore`, name, "set it again, or set");
    }
  }
}

function overruled(message: string, name: string, action: string): Finding {
  const off = name === AUTHORIZER ? "; an empty value turns authorization off" : "";
  const advice = `${action} the value that you want in the configuration of every node${off}`;
  return createFinding("overruledSetting", { isLocal: true, message, advice });
}

function* describeChange(
  image: MetadataImage,
  options: StartOptions,
  { name, present, value }: Readonly<Record<"name" | "present" | "value", string>>,
): Iterable<Finding> {
  const { topics, nodes } = image;
  // The minimum is capped at the replica count.
  if (name === MIN_ISR && nodes.size === 1) return;
  let message = `finalizing the upgrade will change ${setting(name, present)} to ${setting(name, value)}`;
  if (name === MIN_ISR) {
    const exposed = [...topics.values()].filter(
      ({ configs, partitions }) => !configs.has(MIN_ISR) && partitions.some(({ replicas }) => replicas.length === 2),
    ).length;
    message += ", so that a partition rejects writes while it has fewer replicas in sync";
    if (exposed > 0)
      message += `; for ${exposed === 1 ? "1 topic" : `${exposed} topics`}, one stopped node causes that`;
    const configured = { ...options, topicDefaults: { ...options.topicDefaults, minInsyncReplicas: Number(value) } };
    const isProblem = (topic: TopicImage) => checkSingleCopy(topic, image, configured, nodes.size)?.isProblem;
    if (topics.values().some(isProblem)) message += "; imported or old topics with one replica will count as problems";
  }
  const advice = `to keep the present value, set ${setting(name, present)} in the configuration of every node first`;
  yield createFinding("changingSetting", { isLocal: true, message, advice });
}

function setting(name: string, value: string): string {
  return `${name}=${value === "" ? "(empty)" : value}`;
}
