import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CHRONIK } from "../../built-server.ts";
import { check } from "./check.ts";
import { compileShim } from "./compile-shim.ts";
import { WriterProcess } from "./writer-process.ts";

/**
 * Number of the first sync that fails; all later ones fail too. Covers early syncs and those of file rolls and
 * recycling. If a log's own sync fails, that log goes offline, and the journal's next sync stops the process.
 */
const FAILING_SYNCS = [10, 40, 150, 600];
const CHRONIK_ERROR =
  /(fatal error, shutting down: the journal failed|the data directory \S+ cannot be used): EIO: i\/o error, (fdatasync|fsync|write)/;
const EXPECTED = /^the journal failed: EIO: i\/o error, (fdatasync|fsync|write)/;

/** Syncs of a starting server: during recovery, its election and its registration. */
const FAILING_SYNCS_OF_CHRONIK = [6, 7, 9, 11];
const CHRONIK_MS_MAX = 30_000;

/**
 * Makes fdatasync fail with EIO under load. The writer must exit with a clear message and lose nothing that it
 * acknowledged. A complete server must also exit and log the reason.
 */
export async function failingSync(): Promise<void> {
  const parent = mkdtempSync(join(tmpdir(), "chronik-eio-"));
  try {
    const library = compileShim("failing-sync", parent);
    for (const sync of FAILING_SYNCS) {
      const directory = join(parent, `data-${sync}`);
      const writer = new WriterProcess(directory, { LD_PRELOAD: library, FAILING_SYNC: String(sync) });
      const { code, signal } = await writer.ended;
      if (code !== 1 || !EXPECTED.test(writer.failure ?? "")) {
        throw new Error(
          `sync ${sync} failed, and the process exited with ${signal ?? code}: ${writer.failure} ${writer.errors}`,
        );
      }
      const { batches } = await check(directory, writer.acked);
      console.log(
        `EIO from sync ${sync}: "${writer.failure}"; of ${writer.acks} acknowledged batches none was ` +
          `missing (${batches} read)`,
      );
    }
    for (const sync of FAILING_SYNCS_OF_CHRONIK) await failServer(library, join(parent, `server-${sync}`), sync);
  } finally {
    rmSync(parent, { recursive: true });
  }
}

async function failServer(library: string, directory: string, sync: number): Promise<void> {
  const listeners = "listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0";
  const args = [CHRONIK, "start", "--data", directory, "--override", listeners, "--admin-port", "0"];
  const child = spawn(process.execPath, args, {
    stdio: ["ignore", "pipe", "pipe"],
    env: { ...process.env, LD_PRELOAD: library, FAILING_SYNC: String(sync) },
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (text: Buffer) => {
      output += text;
    });
  }
  const timer = setTimeout(() => child.kill("SIGKILL"), CHRONIK_MS_MAX);
  const [code, signal] = (await once(child, "close")) as [number | null, string | null];
  clearTimeout(timer);
  const errorLine = output.split("\n").find((line) => CHRONIK_ERROR.test(line));
  if (code !== 1 || errorLine === undefined)
    throw new Error(`sync ${sync} failed, and the server exited with ${signal ?? code}:\n${output}`);
  console.log(`EIO from sync ${sync} of a server: "${CHRONIK_ERROR.exec(errorLine)![0]}"`);
}
