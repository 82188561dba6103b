/** The child's side of `node-process.ts`. */
import { createInterface } from "node:readline";
import { RaftNodeError } from "./built.ts";
import type { Methods, Request, Response } from "./node-process.ts";

/** Executes the parent's requests concurrently, and exits when the parent closes the pipe or dies. */
export function serve<Api extends Methods<Api>>(methods: Api): void {
  const execute = async ({ id, method, params }: Request): Promise<Response> => {
    try {
      return { id, result: await methods[method as keyof Api](params as never) };
    } catch (error) {
      if (error instanceof RaftNodeError)
        return { id, error: `${error.code}: ${error.message}`, outcome: error.outcome };
      return { id, error: (error as Error).stack ?? String(error) };
    }
  };
  createInterface({ input: process.stdin })
    .on("line", async (line) => process.stdout.write(`${JSON.stringify(await execute(JSON.parse(line)))}\n`))
    .on("close", () => process.exit(0));
}
