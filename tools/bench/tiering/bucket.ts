/** Lists and downloads objects with curl, without any knowledge of the backup's layout. */
import { type ExecFileException, execFile } from "node:child_process";
import { promisify } from "node:util";
import { BUCKET, type Store } from "../cluster/store.ts";

export const PARALLEL_DOWNLOADS = 8;
const ATTEMPTS_MAX = 5;

export interface StoredObject {
  readonly key: string;
  readonly sizeBytes: number;
}

/** Lists the objects below a prefix. Bypasses the proxy, whose counts are therefore unaffected. */
export async function listObjects(store: Store, prefix: string): Promise<StoredObject[]> {
  const objects: StoredObject[] = [];
  for (;;) {
    // Older versions of curl sign the query as it is, so its parameters must be sorted and encoded.
    const after = objects.length === 0 ? "" : `&start-after=${encodeURIComponent(objects.at(-1)!.key)}`;
    const query = `list-type=2&prefix=${encodeURIComponent(`${prefix}/`)}${after}`;
    const page = await curl(store, [`${store.minio.endpoint}/${BUCKET}?${query}`]);
    for (const [, key, size] of page.matchAll(/<Key>(.*?)<\/Key>.*?<Size>(\d+)<\/Size>/gs)) {
      objects.push({ key: key!, sizeBytes: Number(size) });
    }
    if (!page.includes("<IsTruncated>true<")) return objects;
  }
}

export function totalBytes(objects: readonly StoredObject[]): number {
  return objects.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}

/**
 * Downloads objects through the proxy and discards them. Failed downloads are repeated by another call of curl, because
 * its own `--retry` waits for at least a second, which would make the comparison too favorable for the node.
 */
export async function downloadObjects(store: Store, objects: readonly StoredObject[]): Promise<void> {
  const parallel = ["--parallel", "--parallel-immediate", "--parallel-max", `${PARALLEL_DOWNLOADS}`];
  let urls = objects.map(({ key }) => `${store.proxy.endpoint}/${BUCKET}/${key}`);
  for (let attempt = 1; ; attempt++) {
    const targets = urls.flatMap((url) => [url, "--output", "/dev/null"]);
    const { stdout, stderr } = await curl(store, [...parallel, "--write-out", "%{exitcode} %{url}\n", ...targets]).then(
      (stdout) => ({ stdout, stderr: "" }),
      (error: ExecFileException) => {
        if (typeof error.code !== "number") throw error;
        return { stdout: error.stdout ?? "", stderr: error.stderr };
      },
    );
    const results = new Set(String(stdout).split("\n"));
    urls = urls.filter((url) => !results.has(`0 ${url}`));
    if (urls.length === 0) return;
    if (attempt === ATTEMPTS_MAX) throw new Error(`curl failed ${attempt} times to download ${urls[0]}: ${stderr}`);
  }
}

async function curl({ minio: { environment }, signal }: Store, args: readonly string[]): Promise<string> {
  const user = `${environment.AWS_ACCESS_KEY_ID}:${environment.AWS_SECRET_ACCESS_KEY}`;
  const general = ["--disable", "--no-progress-meter", "--fail", "--globoff", "--noproxy", "*"];
  const signing = ["--aws-sigv4", "aws:amz:us-east-1:s3", "-u", user, "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD"];
  const options = { signal, maxBuffer: 64 * 1024 * 1024 };
  return (await promisify(execFile)("curl", [...general, ...signing, ...args], options)).stdout;
}
