// Executes a Dockerfile without Docker, using one directory per stage.
import { cpSync, existsSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, join, relative } from "node:path";
import { runProgram } from "../steps.ts";
import { type Instruction, stagesOf } from "./dockerfile.ts";
import { makeRoot, sandbox } from "./sandbox.ts";

// Its declarations describe a default export, but the module itself is the function.
const dockerignore: typeof import("@balena/dockerignore").default = createRequire(import.meta.url)(
  "@balena/dockerignore",
);

const PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
/** Variables that this host needs to reach the npm registry, which Docker would provide itself. */
const NETWORK = /(_proxy|cert|certs|cert_file|cert_dir|npm_config_registry)$/i;

export interface Image {
  /** The directory that holds its file system. */
  readonly root: string;
  readonly env: Record<string, string>;
  workdir: string;
  user: string;
  readonly volumes: string[];
  entrypoint: string[];
  cmd: string[];
  health: string[];
}

interface Build {
  readonly image: Image;
  readonly context: string;
  /** The earlier stages, by name. */
  readonly built: ReadonlyMap<string | undefined, Image>;
}

/** Returns the last stage. */
export async function buildImage({
  dockerfile,
  context,
  directory,
}: {
  dockerfile: string;
  context: string;
  directory: string;
}): Promise<Image> {
  const built = new Map<string | undefined, Image>();
  let image: Image | undefined;
  for (const [index, stage] of stagesOf(readFileSync(dockerfile, "utf8")).entries()) {
    const root = join(directory, `stage-${index}`);
    mkdirSync(root, { recursive: true });
    makeRoot(root);
    image = { root, env: { PATH }, workdir: "/", user: "0:0", volumes: [], entrypoint: [], cmd: [], health: [] };
    if (built.has(stage.from)) throw new Error(`a stage that starts from another one (${stage.from}) is not supported`);
    for (const instruction of stage.instructions) await execute(instruction, { image, context, built });
    built.set(stage.name, image);
  }
  return image!;
}

async function execute(
  { keyword, text, words, list, flags, pairs }: Instruction,
  { image, context, built }: Build,
): Promise<void> {
  switch (keyword) {
    case "WORKDIR":
      image.workdir = text;
      mkdirSync(join(image.root, text), { recursive: true });
      return;
    case "COPY":
      return copy({ words, from: flags.from === undefined ? undefined : built.get(flags.from!)!.root, context, image });
    case "RUN":
      return run(text, image);
    case "ENV":
      for (const [name, value] of pairs)
        image.env[name] = value.replace(/\$(\w+)/g, (_, other) => image.env[other] ?? "");
      return;
    case "USER":
      image.user = text;
      return;
    case "VOLUME":
      image.volumes.push(text);
      return;
    case "ENTRYPOINT":
      image.entrypoint = list!;
      return;
    case "CMD":
      image.cmd = list!;
      return;
    case "HEALTHCHECK":
      image.health = JSON.parse(text.replace(/^CMD\s+/, ""));
      return;
    case "EXPOSE":
      return;
    default:
      throw new Error(`${keyword} is not supported`);
  }
}

async function run(text: string, { root, env, workdir }: Image): Promise<void> {
  const sandboxArgs = sandbox(root, { env: { ...network(), HOME: "/root", ...env }, workdir });
  await runProgram("bwrap", [...sandboxArgs, "sh", "-c", text]);
}

/** Like Docker, copies the contents of a directory rather than the directory itself. */
function copy({
  words,
  from,
  context,
  image,
}: {
  words: string[];
  from: string | undefined;
  context: string;
  image: Image;
}): void {
  const [target = "", ...sources] = words.toReversed();
  const ignored = dockerignore().add(readFileSync(join(context, ".dockerignore"), "utf8"));
  const isWanted = (path: string) =>
    from !== undefined || path === context || !ignored.ignores(relative(context, path));
  for (const source of sources) {
    const path = join(from ?? context, source);
    if (!existsSync(path) || !isWanted(path))
      throw new Error(`COPY ${source}: it does not exist, or .dockerignore excludes it`);
    const destination = join(image.root, target.startsWith("/") ? "" : image.workdir, target);
    const isInside = !statSync(path).isDirectory() && (target.endsWith("/") || existsSync(destination));
    cpSync(path, isInside ? join(destination, basename(path)) : destination, {
      recursive: true,
      verbatimSymlinks: true,
      filter: isWanted,
    });
  }
}

function network(): Record<string, string> {
  return Object.fromEntries(
    Object.entries(process.env).flatMap(([name, value]) => (NETWORK.test(name) ? [[name, value!]] : [])),
  );
}
