/** Released names that remain available as aliases. */
import type { DeprecatedImageFields } from "../metadata/deprecated.ts";
import type { NodeAssembly as CurrentAssembly } from "../node/assembly.ts";

export {
  /** @deprecated Use `INITIAL_VOTERS_WAIT_MS`. */ INITIAL_VOTERS_WAIT_MS as FOUNDERS_WAIT_MS,
} from "../controller/quorum/cluster-bootstrap.ts";

/** The parts of a node, with their former names too. */
export type NodeAssembly = CurrentAssembly & {
  readonly metadata: { readonly image: DeprecatedImageFields };
  /** @deprecated Use `bootstrapUsers`. */
  readonly foundingUsers: CurrentAssembly["bootstrapUsers"];
  /** @deprecated Use `peerTransactions`. */
  readonly transactionAnswers: CurrentAssembly["peerTransactions"];
};

export function withDeprecatedParts(assembly: CurrentAssembly): NodeAssembly {
  const parts = { foundingUsers: assembly.bootstrapUsers, transactionAnswers: assembly.peerTransactions };
  // The metadata log adds the image's former fields itself.
  return Object.assign(assembly, parts) as NodeAssembly;
}
