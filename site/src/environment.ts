// Reads the optional URLs from the environment.
import { SiteError } from "./site-error.ts";

/** `base` and `siteUrl` end with a slash. */
export function readEnvironment(): { base: string; siteUrl: string | undefined; repositoryUrl: string | undefined } {
  const site = readUrl("SITE_URL");
  const base = site?.pathname.replace(/\/*$/, "/") ?? "/";
  return { base, siteUrl: site && site.origin + base, repositoryUrl: readUrl("REPOSITORY_URL")?.href };
}

function readUrl(name: string): URL | undefined {
  const value = process.env[name];
  if (!value) return undefined;
  if (/^https?:\/\//.test(value) && URL.canParse(value)) return new URL(value);
  throw new SiteError(`${name} must be a full http or https URL, not ${value}`);
}
