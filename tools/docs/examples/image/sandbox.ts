// Runs programs with a directory as their root file system. The host's programs stand in for a base image.
import { cpSync, existsSync, mkdirSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";

const PROGRAMS = ["/usr", "/bin", "/sbin", "/lib", "/lib64"];
/** Files in /etc that programs need to resolve users, hosts and certificates. */
const SETTINGS = [
  "alternatives",
  "group",
  "hosts",
  "ld.so.cache",
  "nsswitch.conf",
  "passwd",
  "resolv.conf",
  "ssl",
  "npmrc",
];

/** Creates the basic layout of an image in an empty directory. */
export function makeRoot(root: string): void {
  for (const name of ["dev", "etc", "proc", "root", "run", "tmp", "var/lib"]) {
    mkdirSync(join(root, name), { recursive: true });
  }
  for (const name of SETTINGS) {
    const own = join("/etc", name);
    if (existsSync(own))
      cpSync(realpathSync(own), join(root, "etc", name), { recursive: true, verbatimSymlinks: true });
  }
}

interface SandboxOptions {
  /** The complete environment. */
  readonly env: Record<string, string>;
  readonly workdir: string;
  /** Mounts the root read-only. */
  readonly isReadOnly?: boolean;
  /** Writable directories, by mount point. */
  readonly mounts?: Record<string, string>;
  /** More arguments for `bwrap`. */
  readonly more?: string[];
}

/** Returns the arguments for `bwrap`, to be followed by the command. */
export function sandbox(
  root: string,
  { env, workdir, isReadOnly = false, mounts = {}, more = [] }: SandboxOptions,
): string[] {
  const programs = PROGRAMS.filter((path) => existsSync(path)).flatMap((path) => ["--ro-bind", path, path]);
  // Needed if Node.js was installed manually or by a version manager.
  const node = dirname(dirname(process.execPath));
  if (!node.startsWith("/usr")) programs.push("--ro-bind", node, "/usr/local");
  const binds = Object.entries(mounts).flatMap(([mountPoint, directory]) => ["--bind", directory, mountPoint]);
  const variables = Object.entries(env).flatMap(([name, value]) => ["--setenv", name, value]);
  const kernel = ["--proc", "/proc", "--dev", "/dev", "--unshare-pid", "--as-pid-1", "--die-with-parent"];
  const fileSystem = [isReadOnly ? "--ro-bind" : "--bind", root, "/", ...programs, ...binds, ...kernel];
  return [...fileSystem, ...more, "--clearenv", ...variables, "--chdir", workdir];
}
