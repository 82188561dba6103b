import { fileURLToPath, pathToFileURL } from "node:url";

/** Where a backup is stored. `url` is the normalized form, without parameters. */
export type StoreLocation =
  | { readonly kind: "directory"; readonly url: string; readonly path: string }
  | {
      readonly kind: "s3";
      readonly url: string;
      readonly bucket: string;
      /** Empty, or ends with `/`. */
      readonly prefix: string;
      readonly endpoint: string | undefined;
      readonly region: string | undefined;
    };

const FORMS = "must be s3://bucket/prefix or file:///directory";
const NO_CREDENTIALS =
  "must not contain credentials; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a credentials file or a role";

/** Returns the location, or a problem that does not repeat the text, which may contain a secret. */
export function parseStoreUrl(text: string): StoreLocation | { readonly problem: string } {
  if (/^s3:\/\/[^?]*:[^?]*@/i.test(text)) return { problem: NO_CREDENTIALS };
  try {
    const url = new URL(text.trim());
    if (url.username !== "" || url.password !== "") return { problem: NO_CREDENTIALS };
    if (url.hash !== "") return { problem: "must not contain #; write it as %23" };
    if (/%(?![\da-f]{2})/i.test(url.pathname)) return { problem: "must not contain a bare %; write it as %25" };
    if (url.protocol === "s3:") return parseS3(url);
    if (url.protocol !== "file:") return { problem: FORMS };
    if (url.search !== "") return { problem: "must not contain ?; write it as %3F" };
    // URL would take `file:backup` for `/backup`.
    if (!/^file:\/\//i.test(text.trim())) return { problem: FORMS };
    const path = fileURLToPath(url);
    return { kind: "directory", url: pathToFileURL(path).href.replace(/\/$/, ""), path };
  } catch {
    return { problem: `${FORMS}, with an absolute path` };
  }
}

function parseS3({ hostname: bucket, port, pathname, searchParams }: URL): ReturnType<typeof parseStoreUrl> {
  if (port !== "")
    return { problem: "must name a bucket; specify a server as in s3://bucket?endpoint=http://host:9000" };
  if (!/^[\w][\w.-]*$/.test(bucket)) return { problem: FORMS };
  if ([...searchParams.keys()].some((name) => name !== "endpoint" && name !== "region")) {
    return { problem: "accepts only the parameters endpoint and region" };
  }
  const endpoint = searchParams.get("endpoint") ?? undefined;
  if (endpoint?.includes("@")) return { problem: NO_CREDENTIALS };
  if (/[?#]/.test(endpoint ?? "")) return { problem: "must have an endpoint without ? or #" };
  if (endpoint !== undefined && !(/^https?:\/\//.test(endpoint) && URL.canParse(endpoint))) {
    return { problem: "must have an endpoint that begins with http:// or https://" };
  }
  const names = pathname.split("/").filter((name) => name !== "");
  const prefix = names.map((name) => `${decodeURIComponent(name)}/`).join("");
  const region = searchParams.get("region") || undefined;
  if (!/^[a-z\d-]*$/i.test(region ?? "")) return { problem: "must have a region such as eu-west-1" };
  return { kind: "s3", url: ["s3:/", bucket, ...names].join("/"), bucket, prefix, endpoint, region };
}
