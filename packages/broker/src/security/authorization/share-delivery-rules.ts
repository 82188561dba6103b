import { errorCodes, shareAcknowledge, shareFetch } from "@chronik/kafka-protocol";
import type { Rights } from "./rights.ts";
import { both, type Rule, whole } from "./rule.ts";
import { readableTopics } from "./topic-rules.ts";

/** The handler rejects a request without a group id. */
const readGroup = (rights: Rights, { groupId }: { readonly groupId: string | null }) =>
  groupId === null ? errorCodes.NONE : rights.error("read", "group", groupId);

/** A fetch can wait for a long time, so it checks the group again whenever it checks a topic. */
const whileGroupIsReadable: Rule<typeof shareFetch> = {
  api: shareFetch,
  authorize(request, rights) {
    rights.context.mayRead = (topic) =>
      readGroup(rights, request) === errorCodes.NONE && rights.error("read", "topic", topic) === errorCodes.NONE;
    return { request };
  },
};

/** Fetching and acknowledging require READ on the group and on each topic. */
export const SHARE_DELIVERY_RULES = [
  both(whole(shareFetch, readGroup), whileGroupIsReadable),
  both(whole(shareAcknowledge, readGroup), readableTopics(shareAcknowledge)),
] as const;
