// Runs the commands of a page in docs/operations on a three-node cluster. Only host names, ports and the data
// directory differ from the page. The "tested by" comments on the other pages name the tests that cover them.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { Cluster } from "./cluster.ts";
import { installCommand } from "./command.ts";
import { followPage } from "./follow.ts";
import { fillDisk } from "./full-disk.ts";
import type { ExampleContext } from "./steps.ts";

export async function followOperations({ steps, directory, tarball, root }: ExampleContext): Promise<void> {
  const environment = await installCommand({ directory, tarball });
  const project = join(directory, "operations");
  mkdirSync(project);
  await steps.try("operations: check-health", async () => {
    const cluster = await Cluster.prepare(project, environment);
    try {
      await cluster.start();
      await follow(cluster, { project, root });
    } finally {
      await cluster.stop();
    }
  });
  await fillDisk({ steps, directory, environment });
}

async function follow(cluster: Cluster, { project, root }: { project: string; root: string }): Promise<void> {
  // The page's output counts the replicas of this topic and of the group's offsets.
  await cluster.run("chronik topics create orders --partitions 12");
  await cluster.run("seq 1000 | chronik produce orders");
  await cluster.run("chronik consume orders --group billing > /dev/null");
  const page = join(root, "docs/operations/check-health.md");
  await followPage({ page, project, environment: cluster.environment, toOwn: (code) => cluster.toOwn(code) });
}
