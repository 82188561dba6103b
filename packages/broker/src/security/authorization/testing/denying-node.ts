import { findCoordinator } from "@chronik/kafka-protocol";
import { createTopic } from "../../../metadata/testing/cluster.ts";
import { assemblyOf } from "../../../node/broker-node.ts";
import type { Authorizer, RequestOrigin } from "../../../ports.ts";
import { SimClient } from "../../../testing/sim-client.ts";
import { SimNode } from "../../../testing/sim-node.ts";
import { OPEN_ID, SECRET_ID } from "./case.ts";

/**
 * A node with the topics `open` and `secret`, each with one record. Clients may do everything except the actions in
 * {@link denied}.
 */
export class DenyingNode {
  /** See `Case`. */
  denied: readonly string[] = [];
  /** The client of the last authorization check. */
  lastClient: RequestOrigin | null = null;
  readonly authorizer: Authorizer = {
    allows: (client, operation, type, name) => {
      this.lastClient = client;
      return !this.denied.includes(type === "cluster" ? `${operation} cluster` : `${operation} ${type} ${name}`);
    },
    allowsAny: (_client, operation, type) => !this.denied.includes(`${operation} any ${type}`),
  };
  readonly sim = new SimNode({ seed: 11, ports: { authorizer: this.authorizer } });
  readonly client = new SimClient(this.sim);
  readonly metadata;
  readonly handlers;

  constructor() {
    this.sim.start();
    const assembly = assemblyOf(this.sim.node)!;
    const { handlers } = assembly;
    const { metadata } = assembly.log;
    this.metadata = metadata;
    this.handlers = handlers;
    metadata.propose(createTopic({ name: "open", topicId: OPEN_ID }), { timeoutMs: 1000 }, () => {});
    metadata.propose(createTopic({ name: "secret", topicId: SECRET_ID }), { timeoutMs: 1000 }, () => {});
    for (const topic of ["open", "secret"]) this.client.produceAcked(topic, ["a"]);
    this.sim.eventually(() => {
      const { coordinators } = this.client.ask(findCoordinator, { coordinatorKeys: ["g"] })!;
      return coordinators[0]!.errorCode === 0;
    });
  }
}
