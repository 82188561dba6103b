// The manifests and the READMEs do not name the repository, so that a fork or a move needs no edits.
import { git } from "./git.ts";

export interface Repository {
  /** Its web address. */
  readonly url: string;
  /** The released commit. */
  readonly commit: string;
}

/** @throws Error if the environment does not name the repository. */
export function releasedRepository(checkout: string, env: NodeJS.ProcessEnv): Repository {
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
