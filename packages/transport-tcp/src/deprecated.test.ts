import { afterEach, expect, onTestFinished, test } from "vitest";
import { closeAll, nodeOf } from "../test/fixtures.ts";
import { TcpPeerNetwork } from "./peer-network.ts";

afterEach(closeAll);

test("onQuestion is an alias of onPeerRequest, and setBirth of setClusterInstanceId", async () => {
  const ignore = () => {};
  const network = new TcpPeerNetwork({
    clusterId: "test",
    nodeId: 1,
    incarnation: 1,
    listen: { host: "127.0.0.1", port: 0 },
    peers: new Map(),
    handlers: {
      onRaftMessage: ignore,
      onReplicationMessage: ignore,
      onReplicationWritable: ignore,
      onConnection: ignore,
      onQuestion: (request, respond) => respond(request),
    },
  });
  onTestFinished(() => network.close());
  const { port } = await network.listen();
  const sender = await nodeOf({ nodeId: 9 });
  const response = new Promise((done) => sender.network.ask({ host: "127.0.0.1", port }, Uint8Array.of(7), done));
  expect(await response).toEqual(Uint8Array.of(7));
  expect(() => network.setBirth(-1)).toThrow(/cluster instance id/);
});
