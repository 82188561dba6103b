import type { InjectedBug } from "@chronik/testkit/verification";
import type { MayHang } from "../../../../packages/verification/src/injected-bugs/timeouts.ts";

/** A bug to inject into raft-core. */
export type RaftBug = Omit<InjectedBug, "package"> & MayHang;
