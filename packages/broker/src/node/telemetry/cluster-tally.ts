import { type MetadataImage, NO_LEADER } from "../../metadata/index.ts";

/** Number of partitions counted between yields. */
const PARTITIONS_PER_PIECE = 1024;

/** Counts the cluster's partitions and nodes from the metadata. */
export class ClusterTally {
  topics = 0;
  partitions = 0;
  offline = 0;
  /** Partitions that are not led by their preferred replica. */
  imbalanced = 0;
  activeNodes = 0;
  fencedNodes = 0;

  /** Yields periodically, so that the caller can do other work. */
  *read({ topics, nodes }: MetadataImage): Iterable<void> {
    for (const { fenced } of nodes.values()) {
      if (fenced) this.fencedNodes++;
      else this.activeNodes++;
    }
    for (const topic of topics.values()) {
      this.topics++;
      for (const { leader, replicas } of topic.partitions) {
        this.partitions++;
        if (leader === NO_LEADER) this.offline++;
        else if (leader !== replicas[0]) this.imbalanced++;
        if (this.partitions % PARTITIONS_PER_PIECE === 0) yield;
      }
    }
  }
}
