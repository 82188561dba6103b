import type { Freshness } from "../../api.ts";
import { useLive } from "../live.ts";

const EVERY_MS = 3000;

/** Warns on every view, because all of them are built from the metadata of the node that serves the console. */
export function OutdatedNotice({ nodeId }: { nodeId: number }) {
  // Each view reports its own failure to reach the node.
  const { data } = useLive<Freshness>("freshness", EVERY_MS);
  if (!data?.mayBeOutdated) return null;
  return (
    <div class="failure outdated" role="alert">
      <p>
        This view may be out of date: node {nodeId} has lost contact with the metadata quorum or is still catching up.
        Open the console of another node, or run chronik status.
      </p>
    </div>
  );
}
