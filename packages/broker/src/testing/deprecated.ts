/** Released names that remain available as aliases. */
import type { MetadataCommand as CurrentCommand } from "../metadata/command.ts";
import type { DeprecatedCommand } from "../metadata/deprecated.ts";
import type { NodeAssembly as CurrentAssembly } from "../node/assembly.ts";

export {
  /** @deprecated Use `INITIAL_VOTERS_WAIT_MS`. */ INITIAL_VOTERS_WAIT_MS as FOUNDERS_WAIT_MS,
} from "../controller/quorum/cluster-bootstrap.ts";

/** A command of the metadata log, also under its former kind. */
export type MetadataCommand = CurrentCommand | DeprecatedCommand;

/** The parts of a node, with their former names too. */
export type NodeAssembly = CurrentAssembly & {
  /** @deprecated Use `bootstrapUsers`. */
  readonly foundingUsers: CurrentAssembly["bootstrapUsers"];
  /** @deprecated Use `peerTransactions`. */
  readonly transactionAnswers: CurrentAssembly["peerTransactions"];
};

export function withDeprecatedParts(assembly: CurrentAssembly): NodeAssembly {
  const parts = { foundingUsers: assembly.bootstrapUsers, transactionAnswers: assembly.peerTransactions };
  return Object.assign(assembly, parts);
}
