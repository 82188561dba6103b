import { connect } from "node:net";
import { assert, InvariantError } from "@chronik/wal/internal";
import { expect, test, vi } from "vitest";
import { startNode } from "./start.ts";

test("a failed assertion ends a node even if the error is caught", async () => {
  const node = await startNode({ topics: ["orders"] });
  const [host, port] = node.brokers[0]!.split(":");
  const socket = connect(Number(port), host!).on("error", () => {});
  await vi.waitFor(() => expect(socket.readyState).toBe("open"));
  expect(() => assert(false, "this holds")).toThrow(InvariantError);
  await new Promise((resolve) => socket.resume().on("close", resolve));
  await expect(node.close()).rejects.toThrow("the node failed: internal invariant violated: this holds");
});
