import { timeText } from "@chronik/backup";
import { ClientError, RETRY_TIMEOUT_MS } from "@chronik/client";
import { counted } from "@chronik/common";
import { discardDeletedTopics } from "@chronik/kafka-protocol/internal";
import type { ConfirmFlags } from "../confirm.ts";
import { previewAndApply } from "../destructive-change.ts";
import { note } from "../note.ts";
import type { Output } from "../output.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";

/** `chronik backup discard`. It discards only the topics that it has shown. */
export function discardTopics(
  names: readonly string[],
  flags: CommandFlags & ConfirmFlags,
  output: Output,
): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const request = async (topicIds: readonly string[]) => {
      const response = await cluster.request("any", discardDeletedTopics, { topicIds, timeoutMs: RETRY_TIMEOUT_MS });
      cluster.checkResponse(discardDeletedTopics, "the cluster", response);
      return response.remaining;
    };
    const waiting = await request([]);
    const unknown = names.find((name) => !waiting.some(({ topic }) => topic === name));
    if (unknown !== undefined) {
      throw new ClientError(
        "REFUSED",
        `no deleted topic ${unknown} waits for the backup; chronik status lists those that do`,
      );
    }
    const chosen = waiting
      .filter(({ topic }) => names.includes(topic))
      .sort((one, other) => one.deletedMs - other.deletedMs);
    const items = chosen.map(({ topic, deletedMs }) => ({ topic, deleted: timeText(deletedMs) }));
    note("if you need the records that the backup has, first restore each topic with --allow-partial");
    return previewAndApply(
      {
        verb: "Discard",
        what: `the records that the backup lacks of ${counted(items.length, "deleted topic")}`,
        items,
        columns: { TOPIC: ({ topic }) => topic, DELETED: ({ deleted }) => deleted },
        apply: async () => void (await request(chosen.map(({ topicId }) => topicId))),
      },
      flags,
      output,
    );
  });
}
