// Keeps a rehearsal away from real registries.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { publicPackages, readManifest } from "../public-packages.ts";

/** npm's settings, proxies, tokens, and the variables that turn on provenance and tags. */
const DROPPED = /^(?:npm_config_|npm_.*token$|node_auth_token$|github_|actions_)|_proxy$/i;

/**
 * Returns an environment in which npm uses only the registry in `npm_config_registry`. That variable alone is not
 * enough: a scope's registry, from any npmrc file or variable, takes precedence over it.
 *
 * @param directory The staged workspace, in which npm must run, because it has no project npmrc. It receives
 *   the files that replace the user's and the machine's.
 *
 * @throws Error if the registry is not on 127.0.0.1.
 */
export function confineToLoopback(env: NodeJS.ProcessEnv, directory: string): NodeJS.ProcessEnv {
  const host = /^http:\/\/(127\.0\.0\.1:\d+)\/?$/.exec(env.npm_config_registry ?? "")?.[1];
  if (host === undefined)
    throw new Error(
      "--rehearse publishes only to a registry on 127.0.0.1; use npm run release -- check, which starts one",
    );
  const registry = `http://${host}/`;
  const scopes = new Set(publicPackages().map((one) => readManifest(one).name.split("/")[0]));
  const lines = [...scopes].map((scope) => `${scope}:registry=${registry}`);
  writeFileSync(join(directory, "user.npmrc"), [...lines, `//${host}/:_authToken=unused`].join("\n"));
  writeFileSync(join(directory, "global.npmrc"), "");
  return {
    ...Object.fromEntries(Object.entries(env).filter(([name]) => !DROPPED.test(name))),
    npm_config_registry: registry,
    npm_config_userconfig: join(directory, "user.npmrc"),
    npm_config_globalconfig: join(directory, "global.npmrc"),
    npm_config_cache: join(directory, "npm-cache"),
    npm_config_update_notifier: "false",
  };
}
