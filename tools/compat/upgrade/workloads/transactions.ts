import { type IsolationLevel, readCommitted } from "../../../../packages/client/src/index.ts";
import { expectSame } from "../expect.ts";
import { createTopic, readLog } from "./topics.ts";
import { TransactionalProducer } from "./transactional-producer.ts";
import type { Target, Workload } from "./workload.ts";

const TOPICS = ["debits", "credits"] as const;
const GROUP = "transfers";

/** Each round ends a transaction and leaves the next one open, so one version begins what another must end. */
export const transactions: Workload = {
  name: "transactions",
  needs: "transactions",
  async start(context) {
    for (const topic of TOPICS) await createTopic(context.client, topic);
    const producer = new TransactionalProducer(context.client, "transfers");
    await producer.init();
    const sent: string[] = [];
    const committed: string[] = [];

    async function end(commits: boolean): Promise<void> {
      await producer.end(commits);
      if (commits) committed.push(sent.at(-1)!);
    }

    async function check(target: Target): Promise<void> {
      for (const topic of TOPICS) {
        const read = async (isolation: IsolationLevel) =>
          (await readLog(target, topic, isolation)).map(({ value }) => value);
        expectSame(`the records of ${topic}`, await read("read_uncommitted"), sent);
        expectSame(`the committed records of ${topic}`, await read("read_committed"), committed);
      }
      const offset = sent.indexOf(committed.at(-1)!);
      expectSame(`the offsets of ${GROUP}`, await readCommitted(target.client, GROUP), [
        { topic: TOPICS[0], partition: 0, offset },
      ]);
    }

    return {
      async write(round) {
        if (round > 0) await end(round % 3 !== 0);
        const value = `transaction ${round}`;
        for (const topic of TOPICS) await producer.send(topic, value);
        await producer.sendOffset(GROUP, TOPICS[0], round);
        sent.push(value);
      },
      check,
      async finish() {
        await end(true);
        // The coordinator writes the markers after it has responded. Like a new transaction, this waits for them.
        await producer.init();
        await check(context);
      },
    };
  },
};
