import { nextTurn } from "@chronik/wal/internal";
import { delegationToken, delegationTokenIds, removeToken, type TokenPasswords } from "../../metadata/index.ts";
import type { BrokerPorts } from "../../ports.ts";
import type { AccessPlanner } from "./access-reconciler.ts";

const TOKENS_PER_TURN = 200;

/**
 * Revokes the delegation tokens of PLAIN users whose password was changed or removed, in a file or dynamically.
 *
 * Each node has its own PLAIN users, which differ during a rolling restart. A token is therefore judged by the node that
 * issued it, or by every node once that one has left the cluster.
 */
export function plainTokenPlanner(
  nodeId: number,
  passwords: TokenPasswords,
  ports: Pick<BrokerPorts, "listenerSettings" | "logger">,
): AccessPlanner {
  return {
    pauseMs: 1000,
    inputs: ({ access, nodeConfigs, nodes }) => [access.delegationTokens, nodeConfigs, nodes],
    *plan(image) {
      const revoked: string[] = [];
      for (const [at, id] of [...delegationTokenIds(image)].entries()) {
        if ((at + 1) % TOKENS_PER_TURN === 0) yield* nextTurn();
        const token = delegationToken(image, id);
        if (token?.plain === undefined || (token.plain.nodeId !== nodeId && image.nodes.has(token.plain.nodeId)))
          continue;
        const current = passwords.plainDigests(token, ports);
        if (token.plain.digests.some((digest) => !current.includes(digest))) revoked.push(id);
      }
      const message = "delegation tokens were revoked, because a PLAIN password was changed or removed";
      return {
        changes: revoked.flatMap(removeToken),
        onCommitted: () => ports.logger.info(message, { tokens: revoked.length }),
      };
    },
  };
}
