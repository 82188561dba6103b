/** The commands by which an operator allows a cluster to delete objects again. */
import { ClientError } from "@chronik/client";
import { counted } from "@chronik/common";
import { confirmMoves, releaseHolds } from "@chronik/kafka-protocol/internal";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { DRY_RUN } from "../destructive-change.ts";
import { type Output, printOutcome } from "../output.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";
import { requestBackup } from "./backup-request.ts";

const COPY_WARNING =
  "Warning: if this cluster is a copy, it will delete the tiered records of its original; stop it, and run chronik fork";
const RELEASE_WARNING = "Warning: if that cluster still exists, it loses the tiered records that it has not copied";

/** `chronik backup confirm-move`. It confirms only the moves that it has shown. */
export function confirmMove(flags: CommandFlags & ConfirmFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const { remaining: moves } = await requestBackup(cluster, confirmMoves, { moves: [] });
    if (moves.length === 0) {
      printOutcome(output, flags, "no node has an unconfirmed move", { moves, result: "unchanged" });
      return 0;
    }
    const lines = moves.map(({ nodeId, place, previousPlace }) =>
      place === previousPlace
        ? `node ${nodeId}: on ${place}, after a move or a copy of its data directory`
        : `node ${nodeId}: from ${previousPlace} to ${place}`,
    );
    const what = `the move of ${counted(moves.length, "node")}`;
    if (!(await isConfirmed([...lines, COPY_WARNING], `Confirm ${what}?`, flags, output))) {
      printOutcome(output, flags, DRY_RUN, { moves, result: "wouldConfirm" });
      return 0;
    }
    const { remaining } = await requestBackup(cluster, confirmMoves, { moves });
    if (remaining.length > 0) {
      throw new ClientError("REFUSED", `node ${remaining[0]!.nodeId} has just moved too; run the command again`);
    }
    printOutcome(output, flags, `confirmed ${what}`, { moves, result: "confirmed" });
    return 0;
  });
}

/** `chronik backup release`. */
export function releaseHold(holder: string, flags: CommandFlags & ConfirmFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const { holds } = await requestBackup(cluster, releaseHolds, { holder, dryRun: true });
    if (holds.length === 0) {
      throw new ClientError("REFUSED", `the backup has no hold of ${holder}; chronik status lists the holds`);
    }
    const what = `${counted(holds.length, "hold")} of ${holder}`;
    if (!(await isConfirmed([...holds, RELEASE_WARNING], `Release ${what}?`, flags, output))) {
      printOutcome(output, flags, DRY_RUN, { holder, holds, result: "wouldRelease" });
      return 0;
    }
    await requestBackup(cluster, releaseHolds, { holder, dryRun: false });
    printOutcome(output, flags, `released ${what}`, { holder, holds, result: "released" });
    return 0;
  });
}

/** Prints the preview, and asks. Resolves to false in a dry run, and throws if the user declines. */
async function isConfirmed(
  preview: readonly string[],
  question: string,
  flags: CommandFlags & ConfirmFlags,
  output: Output,
): Promise<boolean> {
  if (!flags.json) for (const line of preview) output.line(line);
  if (flags.dryRun) return false;
  output.flush?.();
  await confirm(question, flags);
  return true;
}
