import type { SeededRandom } from "@chronik/testkit";
import type { Clients } from "./clients.ts";
import type { Cluster, Member } from "./cluster.ts";

/** What a fault acts on. The leader and the follower are those at its start. */
export interface Context {
  readonly cluster: Cluster;
  readonly clients: Clients;
  readonly random: SeededRandom;
  readonly leader: Member;
  readonly follower: Member;
}
