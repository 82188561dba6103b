// Runs the commands of several pages in docs/operations on a three-node cluster. Only host names, ports and the data
// directory differ from the pages. The "tested by" comments on the other pages name the tests that cover them.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Cluster } from "./cluster.mjs";
import { installCommand } from "./command.mjs";
import { followPage } from "./follow.mjs";
import { fillDisk } from "./full-disk.mjs";

/** The pages run in this order on the same cluster. */
const PAGES = ["check-health", "backup-and-restore"];

export async function followOperations({ steps, directory, tarball, root }) {
  const environment = await installCommand({ directory, tarball });
  const project = join(directory, "operations");
  mkdirSync(project);
  await steps.try(`operations: ${PAGES.join(", ")}`, async () => {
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

async function follow(cluster, { project, root }) {
  // The pages assume that this topic and this group exist.
  await cluster.run("chronik topics create orders --partitions 12");
  await cluster.run("seq 1000 | chronik produce orders");
  await cluster.run("chronik consume orders --group billing > before.txt");
  // Delete the topic just before the page restores it.
  const toOwn = (code) => cluster.toOwn(code).replace("chronik topics create", "chronik topics delete orders\n$&");
  const page = join(project, "pages.md");
  writeFileSync(page, PAGES.map((name) => readFileSync(join(root, `docs/operations/${name}.md`), "utf8")).join("\n"));
  await followPage({ page, project, environment: cluster.environment, toOwn });
  await cluster.run("chronik consume orders > after.txt && sort before.txt > 1 && sort after.txt > 2 && cmp 1 2");
}
