import { resolve } from "node:path";
import { BrokerNode } from "@chronik/broker";
import { nodePorts, nodeRandom, oneNodeOptions } from "@chronik/broker/node";

const node = new BrokerNode({
  ports: nodePorts(),
  options: oneNodeOptions({
    clusterId: "example",
    dataDir: resolve("node"), // Must not be shared with another process.
    directoryId: "example-directory", // Identifies the directory for as long as it exists.
    incarnation: nodeRandom.uuid(),
  }),
  onFatal: (error) => {
    throw error; // The node no longer acknowledges writes: exit the process.
  },
});
node.recover(); // Recovers journals and partition logs. Throws if they cannot be read.
// From here on, forward peer traffic to onRaftMessage, onReplicationMessage and the onPeer* methods.
node.startRaft();
node.whenLeaderKnown(() => {
  node.register([{ listener: "PLAINTEXT", host: "localhost", port: 9092 }], () => {
    console.log("ready"); // Pass each accepted client connection to node.accept(connection).
    node.shutdown(() => {});
  });
});
