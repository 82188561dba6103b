/** The child's side of `node-process.ts`. */
import { createInterface } from "node:readline";
import type { RaftNodeError } from "../../packages/raft-node/src/index.ts";
import type { Methods, Request, Response } from "./node-process.ts";

/** Executes the parent's requests concurrently, and exits when the parent closes the pipe or dies. */
export function serve<Api extends Methods<Api>>(methods: Api): void {
  const execute = async ({ id, method, params }: Request): Promise<Response> => {
    try {
      return { id, result: await methods[method as keyof Api](params as never) };
    } catch (error) {
      // The class may be that of an earlier release.
      const { name, code, message, outcome, stack } = error as RaftNodeError;
      if (name === "RaftNodeError") return { id, error: `${code}: ${message}`, outcome };
      return { id, error: stack ?? String(error) };
    }
  };
  createInterface({ input: process.stdin })
    .on("line", async (line) => process.stdout.write(`${JSON.stringify(await execute(JSON.parse(line)))}\n`))
    .on("close", () => process.exit(0));
}
