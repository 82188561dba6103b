/** Consumer groups. */
import { consumerGroupHeartbeat } from "@chronik/kafka-protocol";
import { commitOffsets, findGroup, readCommitted, withRetries } from "../../../../packages/client/src/index.ts";
import { expectSame } from "../expect.ts";
import { createTopic, LogWriter } from "./topics.ts";
import type { Workload } from "./workload.ts";

export const offsets: Workload = {
  name: "committed offsets",
  async start({ client }) {
    const topic = "consumed";
    const log = await LogWriter.create(client, topic);
    const committed = new Map<string, number>();
    return {
      async write(round) {
        // A commit past the end of the log could be taken for a loss of records, and be rewound.
        await log.append(() => ({ key: null, value: null }));
        const group = `group-${round % 3}`;
        const offset = log.written.length - 1;
        await withRetries(() => commitOffsets(client, { group, offsets: [{ topic, partition: 0, offset }] }));
        committed.set(group, offset);
      },
      async check({ client }) {
        for (const [group, offset] of committed) {
          expectSame(`the offsets of ${group}`, await readCommitted(client, group), [{ topic, partition: 0, offset }]);
        }
      },
    };
  },
};

export const consumerProtocol: Workload = {
  name: "consumer protocol",
  needs: "consumer protocol",
  async start({ client }) {
    const topic = "subscribed";
    const group = "modern";
    await createTopic(client, topic);
    await withRetries(async () => {
      const body = {
        groupId: group,
        memberId: "member",
        memberEpoch: 0,
        rebalanceTimeoutMs: 60_000,
        subscribedTopicNames: [topic],
        topicPartitions: [],
      };
      const response = await client.request(await client.coordinatorOf(group), consumerGroupHeartbeat, body);
      client.checkResponse(consumerGroupHeartbeat, `group ${group}`, response);
    });
    return {
      // The member sends no more heartbeats. The nodes' session timeout outlasts the run, but a restore drops members.
      async check({ client, isRestored }) {
        const { type, members } = await findGroup(client, group);
        expectSame(
          `group ${group}`,
          { type, members: members.map(({ member }) => member) },
          { type: "consumer", members: isRestored ? [] : ["member"] },
        );
      },
    };
  },
};
