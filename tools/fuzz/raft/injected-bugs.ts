import type { InjectedBug } from "@chronik/testkit/verification";
import type { MayHang } from "../../../packages/verification/src/injected-bugs/timeouts.ts";
import { DURABILITY_BUGS } from "./injected-bugs/durability.ts";
import { ELECTION_BUGS } from "./injected-bugs/elections.ts";
import { MEMBERSHIP_BUGS } from "./injected-bugs/membership.ts";
import { READ_BUGS } from "./injected-bugs/reads.ts";
import { RECOVERY_BUGS } from "./injected-bugs/recovery.ts";
import { REPLICATION_BUGS } from "./injected-bugs/replication.ts";
import { SNAPSHOT_BUGS } from "./injected-bugs/snapshots.ts";
import { WITNESS_BUGS } from "./injected-bugs/witnesses.ts";

/**
 * One row per way to get Raft wrong. The simulation must catch each of them with some seed; otherwise a passing run
 * would prove little. The bugs are text edits applied to a copy of the source, so the package has no test switches.
 */
export const INJECTED_BUGS: readonly (InjectedBug & MayHang)[] = [
  ...ELECTION_BUGS,
  ...DURABILITY_BUGS,
  ...REPLICATION_BUGS,
  ...SNAPSHOT_BUGS,
  ...MEMBERSHIP_BUGS,
  ...READ_BUGS,
  ...WITNESS_BUGS,
  ...RECOVERY_BUGS,
].map((bug) => ({ ...bug, package: "raft-core" }));

/** Known bugs of other implementations that this design rules out, each with the closest injected bug. */
export const NOT_INJECTABLE: readonly { readonly name: string; readonly why: string }[] = [
  {
    name: "`advance` before persistence",
    why: "nothing is assumed durable until the owner calls `appended`; see the durability bugs",
  },
  {
    name: "a follower commits beyond what the message covers (figure 2, AppendEntries 5)",
    why: "appends start where the logs diverge and truncate the stale entries; a unit test covers the rule",
  },
  {
    name: "a heartbeat changes the term while another thread appends, as found (hashicorp #695)",
    why: "calls are serial, and a response keeps its original term; the injected bug uses the term at send time",
  },
  {
    name: "an election counts while a committed change is not applied, as found (etcd #12133)",
    why: "a configuration takes effect when it is appended, applied or not; the injected bug waits for its commit",
  },
  {
    name: "a leader that resigned takes up its old epoch, as found (KAFKA-10527)",
    why: "leadership is not persisted, so a restart cannot resume it; the injected bug campaigns again in the old term",
  },
];
