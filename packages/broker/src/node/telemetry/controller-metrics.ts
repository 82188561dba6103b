import { counter, gauge, type Metric } from "../../metrics/index.ts";
import type { ClusterTally } from "./cluster-tally.ts";

const PREFIX = "kafka_controller_kafkacontroller";

/**
 * Kafka's controller metrics. The controller is the node that leads the metadata log. Other nodes report 0, so that
 * both the sum and the maximum over all nodes are correct.
 *
 * @param tally Undefined before the node has started; null if another node is the controller.
 * @param uncleanElections The number held by this node; undefined before it has started.
 */
export function controllerMetrics(
  tally: () => ClusterTally | null | undefined,
  uncleanElections: () => number | undefined,
): readonly Metric[] {
  const count = (name: string, help: string, read: (tally: ClusterTally) => number) =>
    gauge(`${PREFIX}_${name}`, help, () => {
      const known = tally();
      return known === null ? 0 : known && read(known);
    });
  return [
    count("activecontrollercount", "1 if this node is the controller", () => 1),
    count("activebrokercount", "Unfenced nodes (controller only)", (one) => one.activeNodes),
    count("fencedbrokercount", "Fenced nodes (controller only)", (one) => one.fencedNodes),
    count("offlinepartitionscount", "Partitions without a leader (controller only)", (one) => one.offline),
    count(
      "preferredreplicaimbalancecount",
      "Partitions not led by their preferred replica (controller only)",
      (one) => one.imbalanced,
    ),
    count("globaltopiccount", "Topics in the cluster (controller only)", (one) => one.topics),
    count("globalpartitioncount", "Partitions in the cluster (controller only)", (one) => one.partitions),
    counter(
      "kafka_controller_controllerstats_uncleanleaderelections_total",
      "Unclean leader elections while this node was the controller",
      uncleanElections,
    ),
  ];
}
