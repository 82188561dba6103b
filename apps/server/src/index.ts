/**
 * Starts Kafka nodes in this process, and controls them from a test. Begin with {@link startNode} and its {@link
 * NodeOptions}. The result has the methods of {@link KafkaControls}, which create topics, produce and read records,
 * inject faults and advance time. [Test with Node.js](../../../docs/testing/nodejs.md) shows how to use them in a test
 * suite.
 */

export { connect } from "./embedded/connect.ts";
export { startCluster, startNode } from "./embedded/start.ts";
export type {
  ApiName,
  BackupSource,
  ClientSettings,
  ClusterOptions,
  ClusterSource,
  ConnectOptions,
  DecodedRecord,
  DecodeOptions,
  ErrorName,
  KafkaControls,
  KafkaJsSasl,
  KafkaJsSettings,
  KafkaLogger,
  KafkaNode,
  KafkaOptions,
  LibrdkafkaSettings,
  NextRequests,
  NodeOptions,
  ReceivedRequest,
  RecordContent,
  RecordFields,
  RecordToProduce,
  RemoteControls,
  RemoteKafka,
  RequestFilter,
  RunningCluster,
  RunningKafka,
  RunningNode,
  SecurityOptions,
  StoredHeader,
  StoredRecord,
  TopicOptions,
} from "./embedded/types.ts";
