import type { Configuration, MemberIdentity, NodeId, PeerStatus } from "@chronik/raft-core";
import { describe, expect, it } from "vitest";
import { registerNode, TestCluster } from "../../metadata/testing/cluster.ts";
import { canSpare, nextStep, type QuorumView } from "./next-step.ts";

const COMMIT = 1000;

/**
 * Node 1 leads. Connected nodes are responsive and caught up. Directory ids are `disk-<id>`, as in {@link TestCluster}.
 */
class Scene {
  readonly cluster = new TestCluster();
  voters: NodeId[] = [1, 2, 3];
  learners: NodeId[] = [];
  /** Nodes whose log lags. */
  behind: NodeId[] = [];
  readonly connected = new Map<NodeId, string>();
  readonly identities = new Map<NodeId, string>();
  unregisteredMs = 0;

  constructor(...nodes: NodeId[]) {
    this.cluster.register(...nodes);
    for (const node of nodes) this.connect(node);
    for (const node of this.voters) this.identities.set(node, `disk-${node}`);
  }

  connect(node: NodeId, directoryId = `disk-${node}`): void {
    this.connected.set(node, directoryId);
  }

  get view(): QuorumView {
    const identities: MemberIdentity[] = Array.from(this.identities, ([node, identity]) => ({ node, identity }));
    const configuration: Configuration = {
      voters: this.voters,
      learners: this.learners,
      votersOutgoing: [],
      learnersNext: [],
      witnesses: [],
      autoLeave: false,
      identities,
    };
    const peers = new Map([...this.voters, ...this.learners].map((node) => [node, this.#peer(node)]));
    const { image } = this.cluster;
    const { connected, unregisteredMs } = this;
    const raft = { configuration, commit: COMMIT, peers };
    return { self: 1, raft, image, connected, unregisteredMs: () => unregisteredMs };
  }

  /** The next step as text, such as `addLearner 4` or `desired 3 voter`; empty if there is none. */
  get next(): string {
    const step = nextStep(this.view);
    if (step === null) return "";
    if (step.kind === "propose")
      return `desired ${step.command.nodeId} ${step.command.role} ${step.command.directoryId}`;
    return step.changes.map(({ kind, node, identity }) => [kind, node, identity].join(" ").trim()).join(", ");
  }

  #peer(node: NodeId): PeerStatus {
    const recentActive = this.connected.get(node) === this.identities.get(node);
    const match = this.behind.includes(node) ? 0 : COMMIT;
    return { state: "replicate", match, next: match + 1, recentActive } as PeerStatus;
  }
}

describe("the next step", () => {
  it("is null if the quorum is in its desired state", () => {
    expect(new Scene(1, 2, 3).next).toBe("");
  });

  it("records the directory ids of connected, registered initial voters", () => {
    const scene = new Scene(1, 2, 3);
    scene.identities.clear();
    scene.connect(3, "other");
    expect(scene.next).toBe("addVoter 1 disk-1, addVoter 2 disk-2");
  });

  it("adds a new node as a learner, and promotes it on request once it has registered and caught up", () => {
    const scene = new Scene(1, 2, 3);
    scene.connect(4);
    expect(scene.next).toBe("addLearner 4 disk-4");
    scene.learners = [4];
    scene.identities.set(4, "disk-4");
    expect(scene.next).toBe("");
    scene.cluster.do({ kind: "setDesiredRole", nodeId: 4, directoryId: "disk-4", role: "voter" });
    expect(scene.next).toBe("");
    scene.cluster.register(4);
    scene.behind = [4];
    expect(scene.next).toBe("");
    scene.behind = [];
    expect(scene.next).toBe("addVoter 4");
    scene.cluster.fence(4);
    expect(scene.next).toBe("");
  });

  it("demotes a voter unless the remaining responsive voters would lack a majority", () => {
    const scene = new Scene(1, 2, 3);
    scene.cluster.do({ kind: "setDesiredRole", nodeId: 3, directoryId: "disk-3", role: "learner" });
    expect(scene.next).toBe("addLearner 3");
    scene.connected.delete(2);
    expect(canSpare(scene.view, 3)).toBe(false);
    expect(scene.next).toBe("");
  });

  it("replaces a voter that returns with another directory, recording its desired role first", () => {
    const scene = new Scene(1, 2, 3);
    scene.connect(3, "new");
    expect(scene.next).toBe("desired 3 voter new");
    scene.cluster.do({ kind: "setDesiredRole", nodeId: 3, directoryId: "new", role: "voter" });
    expect(scene.next).toBe("remove 3");
    scene.voters = [1, 2];
    scene.identities.delete(3);
    expect(scene.next).toBe("addLearner 3 new");
    scene.learners = [3];
    scene.identities.set(3, "new");
    expect(scene.next).toBe("");
    scene.cluster.restart(3, "new");
    expect(scene.next).toBe("addVoter 3");
  });

  it("promotes a former voter that returns with another directory after a quorum recovery", () => {
    const scene = new Scene(1, 2, 3);
    scene.voters = [1, 2];
    scene.learners = [3];
    scene.cluster.do({ kind: "setDesiredRole", nodeId: 3, directoryId: "disk-3", role: "voter" });
    scene.identities.set(3, "new");
    scene.connect(3, "new");
    expect(scene.next).toBe("desired 3 voter new");
    scene.cluster.do({ kind: "setDesiredRole", nodeId: 3, directoryId: "new", role: "learner" });
    expect(scene.next).toBe("");
  });

  it("does not replace a voter while the other responsive voters are not a majority", () => {
    const scene = new Scene(1, 2, 3);
    scene.connected.delete(2);
    scene.connect(3, "new");
    scene.cluster.do({ kind: "setDesiredRole", nodeId: 3, directoryId: "new", role: "voter" });
    expect(scene.next).toBe("");
  });

  it("demotes a removed node, drops it after a grace period, and keeps it out", () => {
    const scene = new Scene(1, 2, 3);
    scene.cluster.do({ kind: "unregisterNode", nodeId: 3, nodeEpoch: scene.cluster.node(3).nodeEpoch });
    expect(scene.next).toBe("addLearner 3");
    scene.voters = [1, 2];
    scene.learners = [3];
    expect(scene.next).toBe("");
    scene.unregisteredMs = 1000;
    expect(scene.next).toBe("remove 3");
    scene.unregisteredMs = 0;
    scene.connected.delete(3);
    expect(scene.next).toBe("remove 3");
    scene.learners = [];
    scene.connect(3);
    expect(scene.next).toBe("");
    scene.connect(3, "new");
    expect(scene.next).toBe("addLearner 3 new");
  });

  it("ignores the old directory of a removed node while its new one is a member", () => {
    const scene = new Scene(1, 2, 3);
    scene.cluster.do({ kind: "unregisterNode", nodeId: 3, nodeEpoch: scene.cluster.node(3).nodeEpoch });
    scene.identities.set(3, "new");
    expect(scene.next).toBe("");
  });

  it("drops a long-disconnected learner that never registered", () => {
    const scene = new Scene(1, 2, 3);
    scene.learners = [4];
    scene.identities.set(4, "disk-4");
    scene.unregisteredMs = 9999;
    expect(scene.next).toBe("");
    scene.unregisteredMs = 10_000;
    expect(scene.next).toBe("remove 4");
    scene.cluster.do(registerNode(4));
    expect(scene.next).toBe("");
  });
});

describe("with cluster.expected.size=3", () => {
  const imported = (...learners: NodeId[]) => {
    const scene = Object.assign(new Scene(1, ...learners), { voters: [1], learners });
    for (const node of learners) scene.identities.set(node, `disk-${node}`);
    expect(scene.next).toBe("");
    const changes = [{ name: "cluster.expected.size", operation: "set" as const, value: "3" }];
    scene.cluster.do({ kind: "alterNodeConfigs", nodeId: -1, replace: false, changes });
    return scene;
  };

  it("waits for two learners that have caught up, because two voters fail more often than one", () => {
    expect(imported(2).next).toBe("");
    expect(Object.assign(imported(2, 3), { behind: [3] }).next).toBe("");
  });

  it("chooses learners until there are three voters", () => {
    const scene = imported(2, 3, 4);
    for (const nodeId of [2, 3]) {
      expect(scene.next).toBe(`desired ${nodeId} voter disk-${nodeId}`);
      scene.cluster.do({ kind: "setDesiredRole", nodeId, directoryId: `disk-${nodeId}`, role: "voter" });
      expect(scene.next).toBe(`addVoter ${nodeId}`);
      scene.voters.push(scene.learners.shift()!);
    }
    expect(scene.next).toBe("");
  });

  it("chooses only the first node of a machine", () => {
    const scene = Object.assign(imported(2, 3, 4), { behind: [3] });
    const nodes = new Map(scene.cluster.image.nodes);
    scene.cluster.image = { ...scene.cluster.image, nodes: nodes.set(4, { ...nodes.get(4)!, machine: 3 }) };
    expect(scene.next).toBe("");
  });

  it("does not undo a demotion", () => {
    const scene = imported(2, 3);
    scene.cluster.do({ kind: "setDesiredRole", nodeId: 3, directoryId: "disk-3", role: "learner" });
    expect(scene.next).toBe("");
  });
});
