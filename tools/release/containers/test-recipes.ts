// Compiles and runs the Testcontainers recipes of the manual.
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../../scripts/bootstrap.mjs";
import { inTempDir, parseFlags } from "../../command.ts";
import { codeBlocks } from "../../docs/examples/markdown.ts";
import { runCommand, Steps } from "../../docs/examples/steps.ts";

const HELP = `node tools/release/containers/test-recipes.ts [--compile-only]

Needs Java 25, Maven 3.10, and Docker with an image named chronik.

  --compile-only  Do not run the recipes, so that Docker is not needed`;

const PAGE = "docs/testing/testcontainers.md";
const PACKAGES = "testcontainers@12.2.4 kafkajs@2.2.4 typescript@7.1.2 @types/node@26.6.13";

const { values: flags } = parseFlags(HELP, { options: { "compile-only": { type: "boolean" } } });
await inTempDir({ name: "testcontainers" }, async (project) => {
  const steps = new Steps();
  const step = (name: string, command: string) => steps.try(name, () => runCommand(command, project));
  const run = (name: string, command: string) =>
    flags["compile-only"] ? steps.notTried(name, "--compile-only was given") : step(name, command);

  writeFileSync(join(project, "package.json"), '{ "type": "module" }');
  writeFileSync(join(project, "container.test.ts"), recipeOf("ts"));
  const install = `npm install --ignore-scripts --no-audit --no-fund ${PACKAGES}`;
  const typeCheck = "npx tsc --noEmit --strict --skipLibCheck --types node --module nodenext container.test.ts";
  if (await step("Node.js: types", `${install} && ${typeCheck}`)) await run("Node.js: test", "node container.test.ts");

  const sources = join(project, "src/test/java");
  mkdirSync(sources, { recursive: true });
  writeFileSync(join(sources, "ChronikContainer.java"), recipeOf("java"));
  cpSync(join(import.meta.dirname, "ChronikContainerTest.java"), join(sources, "ChronikContainerTest.java"));
  cpSync(join(import.meta.dirname, "pom.xml"), join(project, "pom.xml"));
  const maven = "mvn --batch-mode --quiet";
  if (await step("Java: compilation", `${maven} test-compile`)) await run("Java: test", `${maven} test`);

  console.log(steps.summary("recipes"));
  return steps.failed === 0;
});

function recipeOf(language: string): string {
  const blocks = codeBlocks(join(root, PAGE));
  const recipe = blocks.find((block) => block.language === language && block.heading?.includes("Testcontainers"));
  if (recipe === undefined) throw new Error(`${PAGE} has no ${language} block in a section about Testcontainers`);
  return recipe.code;
}
