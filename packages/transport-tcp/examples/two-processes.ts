import { fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import { TcpPeerNetwork } from "@chronik/transport-tcp";

const host = "127.0.0.1";
const portOfFirst = process.argv[2]; // Only the second process gets this argument.
const self = portOfFirst === undefined ? 1 : 2;

const network = new TcpPeerNetwork({
  clusterId: "example",
  nodeId: self,
  listen: { host, port: 0 }, // Pick a free port.
  handlers: {
    onRaftMessage({ kind, from, term }) {
      console.log(`node ${self} received a ${kind} from node ${from}`);
      if (self === 2) network.raft.send({ kind: "heartbeatResponse", from: 2, to: 1, term, round: 1 });
      else process.exit();
    },
  },
});
const { port } = await network.listen();

if (portOfFirst === undefined) {
  const second = fork(fileURLToPath(import.meta.url), [String(port)]);
  second.once("message", (portOfSecond) => {
    network.setPeers(new Map([[2, { host, port: Number(portOfSecond) }]]));
    network.start();
    // Resend periodically, as Raft does: a lost message is not reported.
    setInterval(() => {
      network.raft.send({ kind: "heartbeatRequest", from: 1, to: 2, term: 1, leaderCommit: 0, round: 1 });
    }, 100);
  });
} else {
  network.setPeers(new Map([[1, { host, port: Number(portOfFirst) }]]));
  network.start();
  process.send?.(port);
  process.once("disconnect", () => network.close()); // The first process has exited.
}
