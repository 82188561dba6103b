import { join } from "node:path";
import { linesOf, matches, type Run, same } from "./checks.ts";
import type { KafkaTools } from "./java.ts";

const COPY = join(import.meta.dirname, "TransactionalCopy.java");
const TRANSACTIONS = "org.apache.kafka.tools.TransactionsCommand";
/** The names that the Java program uses. */
const ID = "java-copy";
const OUTPUT = "java-copy-out";
const PROGRAM_MS_MAX = 180_000;

/** A Java program dies in a transaction, which kafka-transactions inspects and aborts before the program restarts. */
export async function checkJavaTransactions({ check, command, java, bootstrap }: KafkaTools): Promise<void> {
  const copy = (run: Run, what: string) => run(java(COPY, bootstrap, what), { timeoutMs: PROGRAM_MS_MAX });
  const transactions = async (run: Run, ...args: string[]) => (await run(command(TRANSACTIONS, ...args))).stdout;
  const producersOf = (run: Run, partition: string) =>
    transactions(run, "describe-producers", "--topic", OUTPUT, "--partition", partition);
  await check("the Java producer, fenced by another with its transactional id", async (run) => {
    await copy(run, "fence");
  });
  await check("the Java clients copy records and offsets in transactions, and die in one", async (run) => {
    await copy(run, "die");
  });
  let open: { partition: string; start: string };
  await check("kafka-transactions list, describe, describe-producers", async (run) => {
    matches("the transaction", await transactions(run, "list"), new RegExp(`^${ID}\\s+[123]\\s+\\d+\\s+Ongoing`, "m"));
    const described = await transactions(run, "describe", "--transactional-id", ID);
    const partition = matches("its partitions", described, new RegExp(`\\s${OUTPUT}-(\\d)`))[1]!;
    const start = matches("its first offset", await producersOf(run, partition), /\s(\d+)\s*$/)[1]!;
    open = { partition, start };
  });
  await check("kafka-transactions find-hanging: none, since its coordinator knows it", async (run) => {
    const found = await transactions(run, "find-hanging", "--topic", OUTPUT, "--max-transaction-timeout", "0");
    same("lines below the title", linesOf(found).slice(1), []);
  });
  await check("kafka-transactions abort, forceTerminateTransaction", async (run) => {
    const { partition, start } = open;
    await transactions(run, "abort", "--topic", OUTPUT, "--partition", partition, "--start-offset", start);
    matches("the producer", await producersOf(run, partition), /\sNone\s*$/);
    await transactions(run, "forceTerminateTransaction", "--transactionalId", ID);
    const listed = await transactions(run, "list");
    if (/\sOngoing\s/.test(listed)) throw new Error("the transaction is still open");
  });
  await check("the program restarts, and each record is copied once", async (run) => {
    await copy(run, "finish");
  });
}
