import { errorCodes, isTransactionalBatch, produce, type RequestOf, readBatchHeader } from "@chronik/kafka-protocol";
import type { Rights } from "./rights.ts";
import { perItem, type Rule } from "./rule.ts";

type Request = RequestOf<typeof produce>;

const perTopic = perItem(produce, "topicData", "responses", {
  whole: transactionError,
  item: (rights, topic) => rights.topicError("write", topic) || rights.targetError("write", topic),
  denied: ({ name, topicId, partitionData }, errorCode) => ({
    name,
    topicId,
    partitionResponses: partitionData.map(({ index }) => ({ index, errorCode, baseOffset: -1 })),
  }),
});

/**
 * Authorizes each topic, and the target of a schedule topic. With acks=0 there is no response, so a denial closes the
 * connection.
 */
export const PRODUCE_RULE: Rule<typeof produce> = {
  api: produce,
  authorize(request, rights) {
    const verdict = perTopic.authorize(request, rights);
    if (request.acks !== 0) return verdict;
    const passed = "request" in verdict ? verdict.request.topicData.length : 0;
    if (passed < request.topicData.length) rights.context.close("produce with acks=0 is not authorized");
    return "request" in verdict ? { request: verdict.request } : { response: null };
  },
};

function transactionError(rights: Rights, { transactionalId, topicData }: Request): number {
  const isTransactional = topicData.some(({ partitionData }) =>
    partitionData.some(({ records }) => {
      const batch = records === null ? null : readBatchHeader(records);
      return batch?.ok === true && isTransactionalBatch(batch.header.attributes);
    }),
  );
  if (!isTransactional) return errorCodes.NONE;
  if (transactionalId === null) return errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
  return rights.error("write", "transactionalId", transactionalId);
}
