// Builds the image of deploy/Dockerfile and runs it as Docker, Kubernetes and OpenShift would, using only local
// directories, namespaces and users.
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { validate } from "dockerfile-utils";
import { buildImage } from "./image/build.mjs";
import { Container } from "./image/container.mjs";

const TOOLS = ["bwrap", "nsenter", "setpriv"];
/** OpenShift assigns each project its own user ids. */
const ANY_USER = "1000650000:0";

export async function tryImage({ steps, directory, root }) {
  const dockerfile = join(root, "deploy/Dockerfile");
  await steps.try("image: deploy/Dockerfile is valid", () => {
    const problems = validate(readFileSync(dockerfile, "utf8"));
    if (problems.length > 0)
      throw new Error(problems.map(({ message, range }) => `${range.start.line + 1}: ${message}`).join("\n"));
  });
  const missing = whyNot();
  if (missing !== undefined) return steps.notTried("image: build it, run it", missing);
  let image;
  const isBuilt = await steps.try("image: build", async () => {
    image = await buildImage({ dockerfile, context: root, directory: join(directory, "image") });
  });
  if (!isBuilt) return;
  await steps.try("image: serves clients, stops on SIGTERM, and keeps its data across a restart", () =>
    restart(image, directory),
  );
  await steps.try("image: runs as any user, with the variables of Kafka's image", () => runAsAnyUser(image, directory));
}

/** @returns Why the image cannot be run on this host, if so. */
function whyNot() {
  if (process.getuid?.() !== 0) return "requires root to switch users";
  const absent = TOOLS.filter((tool) => spawnSync(tool, ["--version"]).error !== undefined);
  return absent.length === 0
    ? undefined
    : `this machine lacks ${absent.join(", ")} (packages bubblewrap and util-linux)`;
}

/** A new volume starts with the image's contents at its mount point. */
function makeVolume(image, directory, name) {
  const volume = join(directory, name);
  execFileSync("cp", ["--archive", join(image.root, image.volumes[0]), volume]);
  return volume;
}

async function restart(image, directory) {
  const volume = makeVolume(image, directory, "volume");
  await use(await Container.start(image, { volume }), async (container) => {
    await container.exec("sh", "-c", "echo hello | chronik produce greetings");
  });
  await use(await Container.start(image, { volume }), async (container) => {
    expectText(await container.exec("chronik", "consume", "greetings"), "hello\n");
  });
}

async function runAsAnyUser(image, directory) {
  const volume = makeVolume(image, directory, "any-user-volume");
  const env = { KAFKA_NODE_ID: "7", KAFKA_NUM_PARTITIONS: "3", KAFKA_CHRONIK_ADMIN_PORT: "9393" };
  await use(await Container.start(image, { volume, env, user: ANY_USER }), async (container) => {
    await container.exec("sh", "-c", "echo hello | chronik produce greetings");
    const { partitions } = JSON.parse(await container.exec("chronik", "topics", "describe", "greetings", "--json"));
    expectText(partitions.map(({ leader }) => leader).join(), "7,7,7");
  });
}

/** @throws Error if the work fails or the container does not exit cleanly. */
async function use(container, work) {
  try {
    await container.healthy();
    await work(container);
  } catch (error) {
    await container.stop();
    throw error;
  }
  const code = await container.stop();
  if (code !== 0) throw new Error(`the container exited with code ${code}\n${container.output}`);
}

function expectText(actual, expected) {
  if (actual !== expected) throw new Error(`expected ${JSON.stringify(expected)}, and got ${JSON.stringify(actual)}`);
}
