import type { Status } from "@chronik/raft-core";
import { NO_NODE } from "../../metadata/index.ts";
import { gauge, type Metric } from "../../metrics/index.ts";

const PREFIX = "kafka_server_raft_metrics";
/**
 * Kafka's metrics of the metadata quorum.
 * @param status Undefined before the node has started.
 */
export function raftMetrics(status: () => Status | undefined): readonly Metric[] {
  const value = (name: string, help: string, read: (status: Status) => number) =>
    gauge(`${PREFIX}_${name}`, help, () => {
      const known = status();
      return known && read(known);
    });
  const state = (name: string): Metric => ({
    name: `${PREFIX}_${name}`,
    type: "gauge",
    help: "1, with this node's role in the metadata quorum in the state label",
    labels: ["state"],
    *samples() {
      const known = status();
      if (known !== undefined) yield { labels: { state: stateOf(known) }, value: 1 };
    },
  });
  return [
    // Older and newer versions of the JMX exporter name it in these two ways.
    state("current_state"),
    state("current_state_info"),
    value("current_leader", "Node id of the controller; -1 for none", ({ leader }) => leader),
    value("current_epoch", "Term of the metadata log", ({ term }) => term),
    value(
      "current_vote",
      "Id of the node that this node voted for in the current term; -1 for none",
      ({ vote }) => vote,
    ),
    value("high_watermark", "Index of the last entry that this node knows to be committed", ({ commit }) => commit),
    value("log_end_offset", "Index of the last entry on this node", ({ lastIndex }) => lastIndex),
    value("number_of_voters", "Voters in the metadata quorum", ({ configuration }) => configuration.voters.length),
    value(
      "number_of_observers",
      "Nodes that replicate the metadata log without voting",
      ({ configuration }) => configuration.learners.length,
    ),
  ];
}

/** Maps the Raft role to Kafka's state names. */
function stateOf({ role, leader, id, configuration }: Status): string {
  if (role === "preCandidate") return "prospective";
  if (role !== "follower") return role;
  if (leader === NO_NODE) return "unattached";
  return configuration.voters.includes(id) ? "follower" : "observer";
}
