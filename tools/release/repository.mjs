// The manifests and the READMEs do not name the repository, so that a fork or a move needs no edits.
import { git } from "./git.mjs";

/** @typedef {{ url: string, commit: string }} Repository The repository's web address, and the released commit. */

/**
 * @param {string} checkout
 * @param {NodeJS.ProcessEnv} env
 * @returns {Repository}
 * @throws {Error} If the environment does not name the repository.
 */
export function releasedRepository(checkout, env) {
  const fromGitHub =
    env.GITHUB_SERVER_URL && env.GITHUB_REPOSITORY && `${env.GITHUB_SERVER_URL}/${env.GITHUB_REPOSITORY}`;
  const address = env.REPOSITORY_URL || fromGitHub;
  const advice = "set REPOSITORY_URL to https://github.com/<owner>/<repository>";
  if (!address) throw new Error(`the packages link to the repository, but its URL is unknown: ${advice}`);
  // The value is not printed, because the URL of a git remote can contain a token.
  if (!/^https:\/\/[\w.:-]+(?:\/[\w.-]+){2}\/?$/.test(address))
    throw new Error(`the repository's URL is not a web address without credentials: ${advice}`);
  return { url: address.replace(/(?:\.git)?\/?$/, ""), commit: git(checkout, "rev-parse", "HEAD") };
}
