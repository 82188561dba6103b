import type { Configuration } from "@chronik/raft-core";
import { beforeEach, describe, expect, it } from "vitest";
import { registerNode, TestCluster } from "../../metadata/testing/cluster.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import type { Address } from "../../ports.ts";
import { PeerBook } from "./peer-book.ts";

const at = (host: string): Address => ({ host, port: 9192 });
const members = (voters: number[], learners: number[] = []): Configuration => {
  return { voters, learners, votersOutgoing: [], learnersNext: [], witnesses: [], autoLeave: false };
};

let time: VirtualTime;
let cluster: TestCluster;
let notified: string[];
let book: PeerBook;
let connected: Map<number, number>;

beforeEach(() => {
  time = new VirtualTime();
  cluster = new TestCluster();
  notified = [];
  const voters = new Map([1, 2, 3].map((node) => [node, at(`static${node}`)]));
  const setPeers = (peers: ReadonlyMap<number, Address>) => {
    notified.push(Array.from(peers, ([node, { host }]) => `${node}@${host}`).join(" "));
  };
  connected = new Map();
  const connectedIncarnation = (node: number) => connected.get(node);
  book = new PeerBook({
    self: 1,
    address: at("static1"),
    voters,
    connectedIncarnation,
    network: { setPeers },
    clock: time,
  });
});

describe("the peers passed to the network", () => {
  it("include the other members at their configured addresses, set only once", () => {
    for (let turn = 0; turn < 3; turn++) book.update(members([1, 2, 3]), cluster.image);
    expect(notified).toEqual(["2@static2 3@static3"]);
  });

  it("use the address in an introduction, also after the node has registered with it", () => {
    cluster.do(registerNode(2, { controller: at("registered2") }));
    book.introduced(3, at("introduced3"));
    book.update(members([1, 2, 3]), cluster.image);
    cluster.do(registerNode(3, { controller: at("introduced3") }));
    book.introduced(2, at("moved2"));
    book.update(members([1, 2, 3]), cluster.image);
    expect(notified).toEqual(["2@static2 3@introduced3", "2@moved2 3@introduced3"]);
  });

  it("keep the last address of a member that is no longer registered", () => {
    cluster.register(2);
    cluster.do(registerNode(4, { controller: at("four") }));
    book.update(members([2, 4]), cluster.image);
    cluster.do({ kind: "unregisterNode", nodeId: 4, nodeEpoch: cluster.node(4).nodeEpoch });
    book.update(members([2, 4]), cluster.image);
    book.update(members([2]), cluster.image);
    expect(notified).toEqual(["2@static2 4@four", "2@static2"]);
  });

  it("include a joining node until its introduction expires", () => {
    book.introduced(4, at("four"));
    book.update(members([1, 2]), cluster.image);
    time.advance(10_001);
    book.update(members([1, 2], [4]), cluster.image);
    book.update(members([1, 2]), cluster.image);
    expect(notified).toEqual(["2@static2 4@four", "2@static2"]);
  });

  it("include nodes that admitted this one, even if its log lacks them, until they are removed", () => {
    const addresses = new Map([4, 5].map((node) => [node, at(`heard${node}`)]));
    book.onAdmitted(5, addresses);
    book.update(members([1, 2]), cluster.image);
    expect([...book.known.keys()].sort()).toEqual([2, 4, 5]);
    cluster.register(2, 5);
    cluster.do({ kind: "unregisterNode", nodeId: 5, nodeEpoch: cluster.node(5).nodeEpoch });
    book.update(members([1, 2]), cluster.image);
    expect(notified).toEqual(["2@static2 5@heard5", "2@static2"]);
  });
});

describe("a registered address", () => {
  const INCARNATION = "000000000002a0000000000000000000";
  const update = () => book.update(members([1, 2, 3]), cluster.image);
  const unconfirmed = () => book.unconfirmed(cluster.image).map(({ nodeId }) => nodeId);

  it("does not override the configured address", () => {
    cluster.do(registerNode(2, { controller: at("stored2") }));
    update();
    expect(notified).toEqual(["2@static2 3@static3"]);
    expect(unconfirmed()).toEqual([2]);
  });

  it("overrides the configured address once the registered process has connected", () => {
    cluster.do(registerNode(2, { controller: at("moved2"), incarnation: INCARNATION }));
    connected.set(2, 7);
    update();
    connected.set(2, 0x2a);
    update();
    connected.clear();
    update();
    expect(notified).toEqual(["2@static2 3@static3", "2@moved2 3@static3"]);
  });

  it("overrides the configured address once a peer reports the same address", () => {
    cluster.do(registerNode(3, { controller: at("moved3") }));
    book.onAdmitted(2, new Map([[3, at("other3")]]));
    update();
    book.onAdmitted(2, new Map([[3, at("moved3")]]));
    update();
    expect(notified).toEqual(["2@static2 3@static3", "2@static2 3@moved3"]);
  });

  it("overrides the introduction of a duplicate when the registered process connects", () => {
    cluster.do(registerNode(2, { controller: at("static2"), incarnation: INCARNATION }));
    book.introduced(2, at("duplicate2"));
    update();
    connected.set(2, 0x2a);
    update();
    expect(notified).toEqual(["2@duplicate2 3@static3", "2@static2 3@static3"]);
  });

  it("of a node that is not configured is ignored after this node has moved, until it is confirmed", () => {
    cluster.do(registerNode(1, { controller: at("stored1") }));
    cluster.do(registerNode(4, { controller: at("stored4") }));
    update();
    cluster.do(
      registerNode(1, {
        controller: at("static1"),
        incarnation: INCARNATION,
        previousNodeEpoch: cluster.node(1).nodeEpoch,
      }),
    );
    update();
    expect(unconfirmed()).toEqual([4]);
    book.onAdmitted(2, new Map([[4, at("stored4")]]));
    update();
    expect(notified).toEqual(["2@static2 3@static3", "2@static2 3@static3 4@stored4"]);
    expect(unconfirmed()).toEqual([]);
  });
});
