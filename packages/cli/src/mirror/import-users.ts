import { type Cluster, type ImportUsersRequest, importUsers, type UserImport } from "@chronik/client";
import { counted, escapeLine } from "@chronik/common";
import { IMPORTED_USERS_MAX } from "@chronik/kafka-protocol/internal";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { DRY_RUN } from "../destructive-change.ts";
import { type Output, printOutcome } from "../output.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import { field, section } from "./lines.ts";

type Outcomes = UserImport["users"];

const HEADINGS = {
  new: "New users:",
  same: "Already imported:",
  existing: "Left unchanged, because they exist here with other credentials:",
  configured: "Left unchanged, because a node's configuration defines them:",
  unsupported: "Not supported:",
};

/** `chronik mirror import-users`. The server defines the command, because it can read Kafka's directory. */
export async function importUsersCommand(
  readUsers: () => ImportUsersRequest,
  flags: CommandFlags & ConfirmFlags,
  output: Output,
): Promise<number> {
  const source = readUsers();
  const { sourceClusterId } = source;
  return withCluster(flags, async (cluster) => {
    const finish = (result: string, users: Outcomes, lines: string[]): number => {
      printOutcome(output, flags, lines, { result, sourceClusterId, users });
      return users.some(({ outcome }) => outcome === "unsupported") ? 1 : 0;
    };
    const plan = await sendInParts(cluster, { ...source, dryRun: true });
    const header = [field("source", `cluster ${sourceClusterId}`), field("SCRAM users", String(plan.length))];
    if (!flags.json) for (const line of [...header, ...describe(plan), ""]) output.line(line);
    if (countNew(plan) === 0) return finish("unchanged", plan, ["There is no user to import."]);
    if (flags.dryRun) return finish("wouldImport", plan, [DRY_RUN]);
    output.flush?.();
    await confirm(`Import ${counted(countNew(plan), "user")} of cluster ${sourceClusterId}?`, flags);
    const confirmed = source.users!.filter((_, at) => plan[at]!.outcome === "new");
    const done = new Map(
      (await sendInParts(cluster, { ...source, users: confirmed })).map((each) => [each.name, each]),
    );
    const users = plan.map((planned) => done.get(planned.name) ?? planned);
    const skipped = [...done.values()].filter(({ outcome }) => outcome !== "new");
    return finish("imported", users, [`imported ${counted(countNew(users), "user")}`, ...describe(skipped)]);
  });
}

/** Sends at least one request, so that the source is checked even if it has no users. */
async function sendInParts(cluster: Cluster, { users = [], ...request }: ImportUsersRequest): Promise<Outcomes> {
  const outcomes: Outcomes[number][] = [];
  for (let at = 0; at === 0 || at < users.length; at += IMPORTED_USERS_MAX) {
    const part = users.slice(at, at + IMPORTED_USERS_MAX);
    outcomes.push(...(await importUsers(cluster, { ...request, users: part })).users);
  }
  return outcomes;
}

function countNew(users: Outcomes): number {
  return users.filter(({ outcome }) => outcome === "new").length;
}

function describe(users: Outcomes): string[] {
  return Object.entries(HEADINGS).flatMap(([outcome, heading]) => {
    const own = users.filter((user) => user.outcome === outcome);
    // A line feed in a name must not start a line of its own.
    const lines = own.map(({ name, reason }) => escapeLine(reason === null ? name : `${name}: ${reason}`));
    return section(heading, lines);
  });
}
