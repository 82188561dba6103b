/** The build of `@chronik/raft-node`, because the tools must measure and test what is published. */
import type * as RaftNodePackage from "../../packages/raft-node/src/index.ts";

const BUILD = new URL("../../packages/raft-node/dist/index.js", import.meta.url);

export const { openRaftNode, RaftNodeError }: typeof RaftNodePackage = await import(BUILD.href);
