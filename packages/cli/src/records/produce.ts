import { open } from "node:fs/promises";
import { stdin } from "node:process";
import { Producer } from "@chronik/client";
import { nodeClock, systemErrorCode } from "@chronik/common";
import type { CompressionCodec } from "@chronik/kafka-protocol";
import { Interruption } from "../interruption.ts";
import { note } from "../note.ts";
import type { ExitStatus } from "../run-command.ts";
import { type ClusterFlags, withCluster } from "../with-cluster.ts";
import { BadInput } from "./bad-input.ts";
import { readLines } from "./lines.ts";
import { type RecordFlags, RecordParser } from "./record-parser.ts";

export interface ProduceFlags extends ClusterFlags, RecordFlags {
  readonly compression: CompressionCodec;
}

const READ_BYTES = 256 * 1024;

/** `chronik produce`: writes each line of a file, or of standard input, as a record. */
export async function produce(topic: string, file: string | undefined, flags: ProduceFlags): Promise<ExitStatus> {
  const isStandard = file === undefined || file === "-";
  const input = isStandard ? stdin : await openFile(file);
  const onReady = () => {
    if (isStandard && stdin.isTTY) note("each line is a record; finish with Ctrl-D");
  };
  return writeLines(topic, flags, { input, interruption: new Interruption(), onReady });
}

export interface LinesInput {
  readonly input: AsyncIterable<Uint8Array>;
  readonly interruption: Interruption;
  /** Called once the topic exists, before the first line is read. */
  readonly onReady?: () => void;
}

/** Resolves when every line is acknowledged. After a signal, waits only for the lines already read. */
export function writeLines(
  topic: string,
  flags: ProduceFlags,
  { input, interruption, onReady }: LinesInput,
): Promise<ExitStatus> {
  return withCluster(flags, async (cluster) => {
    const producer = await Producer.open(cluster, { topic, compression: flags.compression });
    onReady?.();
    const parser = new RecordParser(flags);
    const batches = readLines(input)[Symbol.asyncIterator]();
    for (;;) {
      const read = await Promise.race([batches.next(), interruption.asked]);
      if (!read || read.done) break;
      const { records, problem } = parser.parse(read.value, nodeClock.nowMs());
      await producer.send(records);
      if (problem === null) continue;
      // Flush the preceding lines so that the user can resume at the invalid one.
      await producer.flush();
      throw problem;
    }
    await producer.flush();
    return interruption.signal ?? 0;
  });
}

/** @throws BadInput */
async function openFile(path: string): Promise<AsyncIterable<Uint8Array>> {
  try {
    const file = await open(path);
    if ((await file.stat()).isDirectory())
      throw new BadInput(`${path} is a directory; specify a file with one record per line`);
    return file.createReadStream({ highWaterMark: READ_BYTES });
  } catch (error) {
    if (systemErrorCode(error) === "ENOENT") throw new BadInput(`${path} does not exist`);
    throw error;
  }
}
