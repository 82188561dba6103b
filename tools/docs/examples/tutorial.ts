// Follows docs/getting-started/tutorial.md exactly, except that the server comes from the packed tarball and uses a
// free port.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { followPage } from "./follow.ts";
import { withTarballs } from "./pack.ts";
import type { ExampleContext } from "./steps.ts";

const PORT_OF_PAGE = "localhost:9092";

export async function followTutorial({ steps, directory, tarball, root }: ExampleContext): Promise<void> {
  const project = join(directory, "tutorial");
  mkdirSync(project);
  const environment: NodeJS.ProcessEnv = {
    KAFKA_LISTENERS: "PLAINTEXT://localhost:0,CONTROLLER://127.0.0.1:0",
    npm_config_audit: "false",
    npm_config_fund: "false",
  };
  await steps.try("tutorial: docs/getting-started/tutorial.md, word by word", () =>
    followPage({
      page: join(root, "docs/getting-started/tutorial.md"),
      project,
      environment,
      toOwn: (code) => withTarballs(code, { server: tarball }),
      asOnPage: (output) => output.replaceAll(environment.BROKER ?? /localhost:\d+/g, PORT_OF_PAGE),
      onOutput(output) {
        environment.BROKER ??= /localhost:\d+/.exec(output)?.[0];
      },
    }),
  );
}
