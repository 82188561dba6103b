import { deleteShareGroupOffsets, errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import type { Services } from "../../../requests/index.ts";
import { type Handler, handler } from "../../../requests/index.ts";
import { GroupFailure } from "../../share/share-messages.ts";
import { type FindShareGroup, outcomeOf } from "./share-group-lookup.ts";

const NO_STATE = new GroupFailure(errorCodes.UNKNOWN_TOPIC_OR_PARTITION, "There is no offset information to delete.");

/**
 * DeleteShareGroupOffsets (key 92, KIP-932).
 *
 * Behavior: deletes an empty share group's state for whole topics. A topic for which the group has no state gets
 * UNKNOWN_TOPIC_OR_PARTITION.
 */
export function deleteShareGroupOffsetsHandler(
  find: FindShareGroup,
  { image }: Pick<Services, "image">,
): Handler<typeof deleteShareGroupOffsets> {
  return handler(deleteShareGroupOffsets, ({ groupId, topics }, _context, respond) => {
    const group = find(groupId);
    if (group instanceof GroupFailure) return respond(group);
    const topicIds = topics.map(({ topicName }) => image().topicIdByName.get(topicName) ?? ZERO_UUID);
    group.deleteOffsets(topicIds, (result) => {
      if (result instanceof GroupFailure) return respond(result);
      const responses = topics.map(({ topicName }, i) => {
        const topicId = topicIds[i]!;
        const hasNoState = topicId !== ZERO_UUID && result[i] === NO_STATE.errorCode;
        return { topicName, topicId, ...(hasNoState ? NO_STATE : outcomeOf(result[i]!)) };
      });
      respond({ responses });
    });
  });
}
