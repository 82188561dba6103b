import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { runProgram } from "../steps.ts";
import type { Image } from "./build.ts";
import { sandbox } from "./sandbox.ts";

const HEALTHY_MS_MAX = 5 * 60_000;

interface ContainerOptions {
  /** As in `docker run --user`. */
  readonly user?: string;
  /** Extra variables. */
  readonly env?: Record<string, string>;
  /** The directory to mount as the image's volume. */
  readonly volume: string;
  /** More directories, by mount point. */
  readonly mounts?: Record<string, string>;
  /** Replaces the image's command. */
  readonly command?: string[];
}

/** A running image. Its command is PID 1, has its own network namespace, and can write only to its volumes. */
export class Container {
  output = "";
  readonly #image: Image;
  readonly #user: string[];
  readonly #child: ChildProcess;
  #pid!: number;
  readonly #exited: Promise<number | string | null>;

  static async start(image: Image, options: ContainerOptions): Promise<Container> {
    const container = new Container(image, options);
    container.#pid = await container.#started();
    return container;
  }

  constructor(
    image: Image,
    { user = image.user, env = {}, volume, mounts: others = {}, command: args = image.cmd }: ContainerOptions,
  ) {
    this.#image = { ...image, env: { ...image.env, ...env } };
    this.#user = user.split(":");
    const more = ["--unshare-net", "--unshare-uts", "--hostname", "chronik", "--json-status-fd", "3"];
    const mounts = { ...Object.fromEntries(image.volumes.map((mountPoint) => [mountPoint, volume])), ...others };
    const sandboxArgs = sandbox(image.root, { ...this.#image, isReadOnly: true, mounts, more });
    const command = [...this.#asUser(), ...image.entrypoint, ...args];
    this.#child = spawn("bwrap", [...sandboxArgs, ...command], { stdio: ["ignore", "pipe", "pipe", "pipe"] });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream!.setEncoding("utf8").on("data", (printed) => {
        this.output += printed;
      });
    }
    this.#exited = new Promise((resolve) => this.#child.once("close", (code, signal) => resolve(code ?? signal)));
  }

  /** Drops privileges like `--cap-drop ALL --security-opt no-new-privileges`. */
  #asUser(): string[] {
    const [user, group = "0"] = this.#user;
    const rights = ["--inh-caps=-all", "--bounding-set=-all", "--no-new-privs"];
    return ["setpriv", `--reuid=${user}`, `--regid=${group}`, "--clear-groups", ...rights];
  }

  /** @returns The host pid of the container's PID 1. */
  async #started(): Promise<number> {
    const [status = "{}"] = await Promise.race([
      once(createInterface({ input: this.#child.stdio[3] as Readable }), "line"),
      this.#exited.then(() => []),
    ]);
    const { "child-pid": pid } = JSON.parse(status);
    if (pid === undefined) throw new Error(`the container did not start\n${this.output}`);
    return pid;
  }

  /** Like `docker exec`. @returns The command's output. */
  exec(...command: string[]): Promise<string> {
    const { env, workdir } = this.#image;
    const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
    const inside = ["--target", String(this.#pid), "--mount", "--net", "--uts", "--pid"];
    return runProgram("nsenter", [
      ...inside,
      "env",
      "-i",
      `--chdir=${workdir}`,
      ...variables,
      ...this.#asUser(),
      ...command,
    ]);
  }

  /** Resolves when the image's health check passes. */
  async healthy(): Promise<string> {
    const deadlineMs = performance.now() + HEALTHY_MS_MAX;
    for (;;) {
      try {
        return await this.exec(...this.#image.health);
      } catch (error) {
        if (performance.now() > deadlineMs)
          throw new Error(`is not healthy: ${(error as Error).message}\n${this.output}`);
      }
      if (this.#child.exitCode !== null) throw new Error(`exited with code ${this.#child.exitCode}\n${this.output}`);
      await sleep(500);
    }
  }

  /** Like `docker stop`. @returns The exit code. */
  async stop(): Promise<string | number | null> {
    if (this.#child.exitCode === null) process.kill(this.#pid, "SIGTERM");
    return this.#exited;
  }
}
