import { expect, it } from "vitest";
import { FEATURE_LEVEL } from "../../metadata/feature-level.ts";
import type { NodeRegistration } from "../../metadata/image.ts";
import { connectionIncarnation } from "./incarnation.ts";
import { PeerConnections } from "./peer-connections.ts";
import { supportedLevels } from "./supported-levels.ts";

const [FIRST, SECOND] = ["1".repeat(32), "2".repeat(32)] as const;

it("counts a level only for the process that is connected, registered and not fenced", () => {
  const registered = (nodeId: number, fenced = false) =>
    [nodeId, { nodeId, incarnation: FIRST, fenced } as NodeRegistration] as const;
  const nodes = new Map([registered(1), registered(2), registered(3, true), registered(4), registered(5)]);
  const connections = new PeerConnections();
  for (const node of [2, 3, 4, 6]) {
    const incarnation = connectionIncarnation(node === 4 ? SECOND : FIRST);
    connections.note({ node, channel: "raft", direction: "incoming", state: "up", incarnation, featureLevel: 99 }, 0);
  }
  const levels = supportedLevels({ nodeId: 1, incarnation: FIRST }, [1, 2, 6, 7], { nodes }, connections);
  expect(Object.fromEntries(levels)).toEqual({ 1: FEATURE_LEVEL, 2: 99, 3: null, 4: null, 5: null, 6: 99, 7: null });
});
