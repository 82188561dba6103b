// Executes a Dockerfile without Docker, using one directory per stage.
import { cpSync, existsSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { basename, join, relative } from "node:path";
import dockerignore from "@balena/dockerignore";
import { runProgram } from "../steps.mjs";
import { stagesOf } from "./dockerfile.mjs";
import { makeRoot, sandbox } from "./sandbox.mjs";

const PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
/** Variables that this host needs to reach the npm registry, which Docker would provide itself. */
const NETWORK = /(_proxy|cert|certs|cert_file|cert_dir|npm_config_registry)$/i;

/** @returns The last stage: `{ root, env, workdir, user, volumes, entrypoint, cmd, health }`. */
export async function buildImage({ dockerfile, context, directory }) {
  const built = new Map();
  let image;
  for (const [index, stage] of stagesOf(readFileSync(dockerfile, "utf8")).entries()) {
    const root = join(directory, `stage-${index}`);
    mkdirSync(root, { recursive: true });
    makeRoot(root);
    image = { root, env: { PATH }, workdir: "/", user: "0:0", volumes: [], entrypoint: [], cmd: [], health: [] };
    if (built.has(stage.from)) throw new Error(`a stage that starts from another one (${stage.from}) is not supported`);
    for (const instruction of stage.instructions) await execute(instruction, { image, context, built });
    built.set(stage.name, image);
  }
  return image;
}

async function execute({ keyword, text, words, list, flags, pairs }, { image, context, built }) {
  switch (keyword) {
    case "WORKDIR":
      image.workdir = text;
      mkdirSync(join(image.root, text), { recursive: true });
      return;
    case "COPY":
      return copy({ words, from: flags.from === undefined ? undefined : built.get(flags.from).root, context, image });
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
      image.entrypoint = list;
      return;
    case "CMD":
      image.cmd = list;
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

async function run(text, { root, env, workdir }) {
  const sandboxArgs = sandbox(root, { env: { ...network(), HOME: "/root", ...env }, workdir });
  await runProgram("bwrap", [...sandboxArgs, "sh", "-c", text]);
}

/** Like Docker, copies the contents of a directory rather than the directory itself. */
function copy({ words, from, context, image }) {
  const [target, ...sources] = words.toReversed();
  const ignored = dockerignore().add(readFileSync(join(context, ".dockerignore"), "utf8"));
  const isWanted = (path) => from !== undefined || path === context || !ignored.ignores(relative(context, path));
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

function network() {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => NETWORK.test(name)));
}
