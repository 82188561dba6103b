import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { check } from "./check.ts";
import { UnsupportedHostError } from "./unsupported-host-error.ts";
import { WriterProcess } from "./writer-process.ts";

const MIB = 1024 * 1024;
const DISK_MIB = 48;
const BALLAST_MIB = 16;
/** Disables deletion of old segments, so that the disk fills up. */
const ENDLESS = { LOG_BYTES_MAX: String(1024 * MIB) };

type Kind = "tmpfs" | "ext4";

/** Fills a small file system under load, then frees space again. */
export async function fullDisk(kind: Kind): Promise<void> {
  const mounted = mount(kind);
  try {
    await fill(kind, mounted.directory);
  } finally {
    mounted.remove();
  }
}

async function fill(kind: Kind, directory: string): Promise<void> {
  const ballast = join(directory, "ballast");
  const data = join(directory, "data");
  writeFileSync(ballast, Buffer.alloc(BALLAST_MIB * MIB, 1));
  const writer = new WriterProcess(data, ENDLESS);
  try {
    await writer.until(({ rejections }) => rejections > 20, "the disk was full");
    const atFull = writer.acks;
    if (atFull === 0) throw new Error("inconclusive: the disk was full before anything was acknowledged");
    rmSync(ballast);
    await writer.until(({ acks }) => acks > atFull + 50, "writes resumed after space was freed");
    await writer.until(({ rejections, acks }) => rejections > 40 && acks > atFull + 50, "the disk was full again");
    await writer.kill();
    // No space is freed first: recovery must work on a full disk.
    const { batches } = await check(data, writer.acked);
    console.log(
      `full disk (${kind}): ${writer.rejections} appends rejected, resumed automatically; after kill -9 none of ` +
        `${writer.acks} acknowledged batches was missing (${batches} read)`,
    );
  } finally {
    await writer.kill();
  }
}

/** @throws {UnsupportedHostError} If the file system cannot be mounted on this host. */
function mount(kind: Kind): { directory: string; remove(): void } {
  const parent = mkdtempSync(join(tmpdir(), "chronik-full-"));
  const directory = join(parent, "disk");
  const image = join(parent, "image");
  const unmount = () => execFileSync("umount", [directory], { stdio: "pipe" });
  try {
    execFileSync("mkdir", [directory]);
    if (kind === "tmpfs") {
      execFileSync("mount", ["-t", "tmpfs", "-o", `size=${DISK_MIB}m`, "tmpfs", directory], { stdio: "pipe" });
    } else {
      execFileSync("truncate", ["-s", `${DISK_MIB}M`, image]);
      execFileSync("mkfs.ext4", ["-q", "-F", image], { stdio: "pipe" });
      execFileSync("mount", ["-o", "loop", image, directory], { stdio: "pipe" });
    }
  } catch (cause) {
    rmSync(parent, { recursive: true });
    throw new UnsupportedHostError(
      `a ${kind} of ${DISK_MIB} MiB cannot be mounted here (${(cause as Error).message.trim()})`,
    );
  }
  return {
    directory,
    remove() {
      unmount();
      rmSync(parent, { recursive: true });
    },
  };
}
