/** The build of `@chronik/raft-node`, because the tools must measure and test what is published. */
import type * as RaftNodePackage from "../../packages/raft-node/src/index.ts";
import type * as SqlitePackage from "../../packages/raft-node/src/sqlite/index.ts";

const BUILD = new URL("../../packages/raft-node/dist/index.js", import.meta.url);

export const { openRaftNode, restoreRaftNode }: typeof RaftNodePackage = await import(BUILD.href);

/** Loads `@chronik/raft-node/sqlite`, which not every tool needs. */
export function importSqlite(): Promise<typeof SqlitePackage> {
  return import(new URL("sqlite/index.js", BUILD).href);
}
