import { linkSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { Journal } from "../journal/journal.ts";
import { nodePorts } from "./node-ports.ts";

const ROUNDS = 12;

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-linked-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

function settled(start: (done: (error: Error | null) => void) => void): Promise<void> {
  return new Promise((resolve, reject) => start((error) => (error === null ? resolve() : reject(error))));
}

it("a journal keeps working when a backup has hard links to its files", async () => {
  const own = join(directory, "journal");
  const options = { fileBytes: 64 * 1024, firstFileBytes: 16 * 1024, readyFilesMax: 2 };
  const init = { ...nodePorts, directory: own, from: 1, options, onFailure: () => {} };
  const journal = Journal.open(init, () => {});
  for (let round = 0; round < ROUNDS; round++) {
    const backup = join(directory, `${round}`);
    mkdirSync(backup);
    for (const name of readdirSync(own).filter((each) => /^\d+\.journal$/.test(each))) {
      linkSync(join(own, name), join(backup, name));
    }
    const frame = { stream: 1, kind: 1, buffers: [new Uint8Array(12_000).fill(round)] };
    await settled((done) => journal.append(frame, done));
    await settled((done) => journal.release(journal.lastSequence + 1, done));
  }
  expect(journal.failure).toBeNull();
  await settled((done) => journal.close(done));
});
