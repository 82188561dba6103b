// Follows docs/libraries/raft-node-on-kubernetes.md, with the program and the manifest of that page.
import assert from "node:assert/strict";
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../../scripts/bootstrap.mjs";
import { codeBlocks } from "./markdown.ts";
import { freePorts } from "./ports.ts";
import { GuidePods } from "./raft-node-pods.ts";
import type { ExampleContext } from "./steps.ts";

const [RAFT_PORT, HTTP_PORT, ADMIN_PORT] = ["7000", "8080", "8081"];

export async function followRaftNodeOnKubernetes({ steps, directory, root }: ExampleContext): Promise<void> {
  if (process.platform !== "linux") return steps.notTried("raft-kubernetes", "it needs the loopback range of Linux");
  run("turbo", ["run", "build", "--filter=@chronik/raft-node", "--output-logs=errors-only", "--log-order=grouped"]);
  const project = join(directory, "raft-kubernetes");
  mkdirSync(join(project, "node_modules/@chronik"), { recursive: true });
  symlinkSync(join(root, "packages/raft-node"), join(project, "node_modules/@chronik/raft-node"));
  const free = await freePorts(3);
  const ports = new Map([RAFT_PORT, HTTP_PORT, ADMIN_PORT].map((port, at) => [port, free[at]!]));
  const pods = new GuidePods(codeBlocks(join(root, "docs/libraries/raft-node-on-kubernetes.md")), project, ports);
  try {
    for (const [name, work] of Object.entries(stagesOf(pods))) {
      if (await steps.try(`raft-kubernetes: ${name}`, work)) continue;
      console.log(pods.log.slice(-8000));
      break;
    }
  } finally {
    await pods.killAll();
  }
}

function stagesOf(pods: GuidePods): Record<string, () => Promise<void>> {
  let count = 0;
  /** Checks that exactly these pods vote, and that each of them continues the count. */
  const expectGroup = async (size: number): Promise<void> => {
    await pods.scale(size);
    const ids = [...Array(size).keys()];
    for (const id of ids) assert.equal(await pods.request(id, "POST", HTTP_PORT, "/count"), ++count);
    const status = await pods.request(size - 1, "GET", ADMIN_PORT, "/status");
    const { members } = status as { members: { id: string; role: string }[] };
    assert.deepEqual(
      members.map(({ id, role }) => `${id} ${role}`),
      ids.map((id) => `${pods.name(id)} voter`),
    );
  };
  const loseVolume = async (id: number): Promise<void> => {
    await pods.stop(id, "SIGKILL");
    pods.deleteVolume(id);
  };
  return {
    "first start": () => expectGroup(pods.set.spec.replicas),
    async "a lost volume of the pod that created the group"() {
      await loseVolume(0);
      await expectGroup(3);
    },
    async "a rolling restart that turns off bootstrap"() {
      pods.container.env.find(({ name }) => name === "BOOTSTRAP")!.value = "false";
      await pods.rollingRestart();
      await expectGroup(3);
    },
    "scale up": () => expectGroup(5),
    async "scale down"() {
      for (const id of [4, 3]) {
        assert.equal(await pods.request(0, "DELETE", ADMIN_PORT, `/members/${pods.name(id)}`), true);
        await pods.probeUntil(id, /was removed/);
      }
      await expectGroup(3);
    },
    async "a removed pod returns only with an empty volume"() {
      pods.start(3);
      await pods.probeUntil(3, /was removed/);
      await loseVolume(3);
      await expectGroup(4);
    },
  };
}
