import type { BrokerOptions } from "../config/index.ts";
import { createFinding, type Finding } from "../finding.ts";

const PLAINTEXT = "chronik.cluster.plaintext";
/** Rolling restarts wait for a healthy cluster, so the two that add a secret must not see a problem. */
const TRANSITION_MS_MAX = 86_400_000;

/** Reports a node that has had the first of the two restarts that add a secret or certificates, but not the second. */
export function* checkPlaintextPeers(
  { nodeId, nodeConfigs }: Pick<BrokerOptions, "nodeId" | "nodeConfigs">,
  uptimeMs: number,
): Iterable<Finding> {
  if (nodeConfigs.get(PLAINTEXT)?.value.toLowerCase() !== "true") return;
  yield createFinding("plaintextPeers", {
    isLocal: true,
    isProblem: uptimeMs >= TRANSITION_MS_MAX,
    message: `node ${nodeId} has ${PLAINTEXT}=true, which lets any caller act as a node`,
    advice: "once all nodes run with the secret or certificates, remove that setting in another rolling restart",
  });
}
