// Follows docs/operations/first-cluster.md exactly, except that the server comes from the packed tarball and all ports
// are free ones.
import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { globalEnvironment } from "./command.ts";
import { followPage } from "./follow.ts";
import { withTarballs } from "./pack.ts";
import { freePorts } from "./ports.ts";
import type { ExampleContext } from "./steps.ts";

/** Kafka, Raft and admin ports. */
const PORTS_OF_PAGE = ["9092", "9093", "9094", "9192", "9193", "9194", "9292", "9293", "9294"];

export async function followFirstCluster({ steps, directory, tarball, root }: ExampleContext): Promise<void> {
  const project = join(directory, "first-cluster");
  mkdirSync(project);
  const ports = await freePorts(PORTS_OF_PAGE.length);
  await steps.try("first-cluster: docs/operations/first-cluster.md, word by word", async () => {
    try {
      await followPage({
        page: join(root, "docs/operations/first-cluster.md"),
        project,
        environment: globalEnvironment(directory),
        toOwn: (code) => withTarballs(exchange(code, PORTS_OF_PAGE, ports), { server: tarball }),
        asOnPage: (output) => exchange(output, ports, PORTS_OF_PAGE),
      });
    } catch (error) {
      throw new Error(`${(error as Error).message}\n${logs(project)}`);
    } finally {
      killNodes(project);
    }
  });
}

function exchange(text: string, from: string[], to: string[]): string {
  return text.replaceAll(/\b\d{4,5}\b/g, (number) => to[from.indexOf(number)] ?? number);
}

/** Kills nodes that are still running because the page was not completed. */
function killNodes(project: string): void {
  for (const name of readdirSync(project).filter((file) => file.endsWith(".pid"))) {
    try {
      process.kill(Number(readFileSync(join(project, name), "utf8")), "SIGKILL");
    } catch {
      // The process has already exited.
    }
  }
}

function logs(project: string): string {
  const names = readdirSync(project).filter((file) => file.endsWith(".log"));
  return names.map((name) => `${name}:\n${readFileSync(join(project, name), "utf8").slice(-3000)}`).join("\n");
}
