// Follows the example of a Raft node in README.md, including its installation with scripts/install.mjs.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { installingFromNpm } from "../../release/install-source.ts";
import { followPage } from "./follow.ts";
import { freePorts } from "./ports.ts";
import type { ExampleContext } from "./steps.ts";

export async function followReadme({ steps, directory, root }: ExampleContext): Promise<void> {
  const project = join(directory, "readme");
  mkdirSync(project);
  const ports = await freePorts(3);
  const install = `node "${join(root, "scripts/install.mjs")}"`;
  await steps.try("readme: install raft-node from the clone, and run the counter", () =>
    followPage({
      page: join(root, "README.md"),
      sections: ["Build on the libraries"],
      project,
      environment: { npm_config_audit: "false", npm_config_fund: "false" },
      toOwn: (code) =>
        installingFromNpm(code)
          .replace(/^npm install/, install)
          .replace(/:700([123])/g, (_, id) => `:${ports[Number(id) - 1]}`),
    }),
  );
}
