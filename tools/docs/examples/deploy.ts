// Validates the systemd unit, compose file and manifests in deploy/ with their own tools, as far as that needs no
// server. Tests in apps/server (test/deploy, test/kubernetes.integration.test.ts) cover their behavior.
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseAllDocuments } from "yaml";
import { type ExampleContext, runCommand, type Steps } from "./steps.ts";

const TYPES = "kubernetes-models@5.1.0";

interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
}

export async function checkDeployFiles({ steps, directory, root }: ExampleContext): Promise<void> {
  const files = join(root, "deploy");
  await check({ steps, tool: "systemd-analyze", command: `systemd-analyze verify ${files}/chronik.service`, files });
  await check({ steps, tool: "docker-compose", command: "docker-compose --file compose.yaml config --quiet", files });
  await check({ steps, tool: "kubectl", command: "kubectl kustomize kubernetes", files });
  await steps.try("deploy: the manifests have no unknown fields", async () => {
    const project = join(directory, "manifests");
    mkdirSync(project);
    const [kustomization] = read<{ resources: string[] }>(join(files, "kubernetes/kustomization.yaml"));
    const objects = kustomization!.resources.flatMap((file) => read<Manifest>(join(files, "kubernetes", file)));
    writeFileSync(join(project, "package.json"), '{ "type": "module" }');
    writeFileSync(join(project, "manifests.ts"), objects.map(asTypeScript).join("\n"));
    await runCommand(`npm install --ignore-scripts --no-audit --no-fund ${TYPES}`, project);
    const tsc = join(root, "node_modules/.bin/tsc");
    await runCommand(`${tsc} --noEmit --strict --skipLibCheck --module nodenext manifests.ts`, project);
  });
}

/** None of these commands contacts a server. */
async function check({
  steps,
  tool,
  command,
  files,
}: {
  steps: Steps;
  tool: string;
  command: string;
  files: string;
}): Promise<void> {
  const name = `deploy: ${tool}`;
  if (spawnSync(tool, ["--help"]).error !== undefined) return steps.notTried(name, "not installed");
  await steps.try(name, () => runCommand(command, files));
}

function read<Document>(file: string): Document[] {
  return parseAllDocuments(readFileSync(file, "utf8")).map((document) => document.toJS());
}

/** Type checking catches misspelled fields that the schemas accept. */
function asTypeScript(object: Manifest, index: number): string {
  const { apiVersion, kind } = object;
  return `import type { I${kind} } from "kubernetes-models/${apiVersion}/${kind}";
export const object${index}: I${kind} = ${JSON.stringify(object, null, 2)};`;
}
