// Usage: node tools/release/oci-exists.ts <registry URL> <name> <version>
// Prints whether a registry such as GHCR has this version of an image or a chart. GHCR lets a push replace a version,
// so an unclear response must fail the release instead of counting as "false". The exit codes of docker and helm do not
// distinguish the two.
const MANIFEST_TYPES = [
  "application/vnd.oci.image.index.v1+json",
  "application/vnd.oci.image.manifest.v1+json",
  "application/vnd.docker.distribution.manifest.list.v2+json",
  "application/vnd.docker.distribution.manifest.v2+json",
];

const [registry = "", name, version] = process.argv.slice(2);
const credentials = btoa(`${process.env.GITHUB_ACTOR}:${process.env.GITHUB_TOKEN}`);
// Requests the same access as the push, because a pull alone may be denied for a name that does not exist yet.
const query = new URLSearchParams({ service: new URL(registry).host, scope: `repository:${name}:pull,push` });
const granted = await get(`token?${query}`, { authorization: `Basic ${credentials}` }, [200]);
const { token } = (await granted.json()) as { token: string };
const headers = { authorization: `Bearer ${token}`, accept: MANIFEST_TYPES.join(", ") };
const { ok } = await get(`v2/${name}/manifests/${version}`, headers, [200, 404]);
console.log(String(ok));

async function get(path: string, headers: Record<string, string>, statuses: number[]): Promise<Response> {
  const response = await fetch(`${registry}/${path}`, { headers });
  if (statuses.includes(response.status)) return response;
  console.error(`cannot tell whether ${name}:${version} exists: GET ${response.url} returned ${response.status}`);
  process.exit(1);
}
