import { expect, it } from "vitest";
import { findEvidence } from "./rolling-upgrade.ts";

it.each([0, 1])("counts a failed authentication as an earlier release, at peer %i of two", async (distrusted) => {
  const network = {
    distrust: null as string | null,
    ask({ port }: { port: number }, _request: Uint8Array, done: (result: never) => void) {
      network.distrust = port === distrusted ? "the secrets differ" : null;
      done(new Error("no response") as never);
    },
  };
  const addressOf = (port: number) => ({ host: "localhost", port });
  const self = { nodeId: 1, directoryId: "d", address: addressOf(9) };
  expect(await findEvidence(network, self, [0, 1].map(addressOf), new AbortController().signal)).toBe(
    "the secrets differ",
  );
});
