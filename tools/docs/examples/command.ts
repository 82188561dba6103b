import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { runCommand } from "./steps.ts";

interface GlobalEnvironment extends NodeJS.ProcessEnv {
  readonly npm_config_prefix: string;
  readonly PATH: string;
}

/** Returns an environment in which `npm install --global` installs `chronik` into the working directory. */
export function globalEnvironment(directory: string): GlobalEnvironment {
  const installed = join(directory, "global");
  return {
    npm_config_audit: "false",
    npm_config_fund: "false",
    npm_config_prefix: installed,
    PATH: [join(installed, "bin"), process.env.PATH].join(delimiter),
  };
}

/** Installs the command there unless it is already installed. */
export async function installCommand({
  directory,
  tarball,
}: {
  directory: string;
  tarball: string;
}): Promise<GlobalEnvironment> {
  const environment = globalEnvironment(directory);
  const isInstalled = existsSync(join(environment.npm_config_prefix, "bin/chronik"));
  if (!isInstalled) await runCommand(`npm install --global ${tarball}`, directory, environment);
  return environment;
}
