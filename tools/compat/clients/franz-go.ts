import { join } from "node:path";
import { type Checks, works } from "./checks.ts";
import type { LocalTarget } from "./target.ts";

const CLIENT = "franz-go";
const SOURCE = join(import.meta.dirname, "franz-go");
/** The first build downloads and compiles the client. */
const BUILD_MS_MAX = 600_000;
const RUN_MS_MAX = 120_000;

/** Tests the Go client, which `go` downloads automatically. */
export async function checkFranzGo(checks: Checks, { bootstrap, directory }: LocalTarget): Promise<void> {
  if (!(await works(["go", "version"]))) return checks.notInstalled(CLIENT, "install Go: https://go.dev/dl");
  const program = join(directory, "franz-go");
  await checks.check(CLIENT, "transactions of groups (GroupTransactSession), and fencing", async (run) => {
    await run(["go", "build", "-C", SOURCE, "-o", program, "."], { timeoutMs: BUILD_MS_MAX });
    await run([program, bootstrap], { timeoutMs: RUN_MS_MAX });
  });
}
