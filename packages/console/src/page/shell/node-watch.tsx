import type { ComponentChildren } from "preact";
import { useCallback, useRef, useState } from "preact/hooks";
import type { ConsoleList, Freshness } from "../../api.ts";
import { linkTo } from "../address.ts";
import { useLive } from "../live.ts";
import { useAddress } from "../navigation.ts";
import { StaleNotice, UnreachableNode } from "../parts/notice.tsx";
import { otherConsoles } from "./other-consoles.ts";

const EVERY_MS = 3000;
const CONSOLES_EVERY_MS = 30_000;

/** Warns on every view if the node that serves the console fails or falls behind, because all are built from it. */
export function NodeWatch({ nodeId, children }: { nodeId: number; children: ComponentChildren }) {
  const { data, error } = useLive<Freshness>("freshness", EVERY_MS);
  const consoles = useOtherConsoles(nodeId, data?.mayBeOutdated ? EVERY_MS : CONSOLES_EVERY_MS);
  const { oldestMs, report } = useReadTimes();
  // A proxy responds in place of a node that is down.
  const isUnreachable = error !== undefined && (error.status === 0 || error.status >= 500);
  return (
    <UnreachableNode.Provider value={isUnreachable ? report : null}>
      {data?.mayBeOutdated && (
        <div class="failure outdated" role="alert">
          <p>
            This view may be out of date: node {nodeId} has lost contact with the metadata quorum or is still catching
            up. <Advice consoles={consoles.reachable} />
          </p>
        </div>
      )}
      {children}
      {isUnreachable && (
        <StaleNotice error={error} readAtMs={oldestMs}>
          <Advice consoles={consoles.lastKnown} />
        </StaleNotice>
      )}
    </UnreachableNode.Provider>
  );
}

/** Collects the times at which the parts of the page were read. */
function useReadTimes() {
  const [times, setTimes] = useState<readonly number[]>([]);
  const report = useCallback((ms: number) => {
    setTimes((before) => [...before, ms]);
    return () => setTimes((before) => before.toSpliced(before.indexOf(ms), 1));
  }, []);
  return { oldestMs: times.length === 0 ? undefined : Math.min(...times), report };
}

/** Reads the list in advance, because it is needed when the node no longer responds. */
function useOtherConsoles(nodeId: number, everyMs: number) {
  const { data, error } = useLive<ConsoleList>("consoles", everyMs);
  const others = otherConsoles(data?.consoles ?? [], nodeId, new URL(location.href));
  // A node that is cut off from the others lists none of them.
  const last = useRef(others);
  if (others.length > 0) last.current = others;
  return { reachable: error === undefined ? others : [], lastKnown: last.current };
}

function Advice({ consoles }: ConsoleList) {
  const { path, query } = useAddress();
  if (consoles.length === 0) return <>Open the console of another node, or run chronik status.</>;
  return (
    <>
      Open this view on{" "}
      {consoles.map(({ nodeId, url }, index) => (
        <span key={nodeId}>
          {index > 0 && " or "}
          <a href={url + linkTo(path, query)}>node {nodeId}</a>
        </span>
      ))}
      .
    </>
  );
}
