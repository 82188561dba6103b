// Reads the optional URLs from the environment.
import { SiteError } from "./site-error.mjs";

/** @returns {{ base: string, siteUrl?: string, repositoryUrl?: string }} `base` and `siteUrl` end with a slash. */
export function readEnvironment() {
  const site = readUrl("SITE_URL");
  const base = site?.pathname.replace(/\/*$/, "/") ?? "/";
  return { base, siteUrl: site && site.origin + base, repositoryUrl: readUrl("REPOSITORY_URL")?.href };
}

/** @param {string} name */
function readUrl(name) {
  const value = process.env[name];
  if (!value) return undefined;
  if (/^https?:\/\//.test(value) && URL.canParse(value)) return new URL(value);
  throw new SiteError(`${name} must be a full http or https URL, not ${value}`);
}
