import { errorCodes, shareAcknowledge, shareFetch } from "@chronik/kafka-protocol";
import type { Rights } from "./rights.ts";
import { both, whole } from "./rule.ts";
import { readableTopics } from "./topic-rules.ts";

/** The handler rejects a request without a group id. */
const readGroup = (rights: Rights, { groupId }: { readonly groupId: string | null }) =>
  groupId === null ? errorCodes.NONE : rights.error("read", "group", groupId);

/** A fetch can wait for a long time, so it checks the group again whenever it checks a topic. */
const fetchableTopics = readableTopics(shareFetch, (rights, request) => readGroup(rights, request) === errorCodes.NONE);

/** Fetching and acknowledging require READ on the group and on each topic. */
export const SHARE_DELIVERY_RULES = [
  both(whole(shareFetch, readGroup), fetchableTopics),
  both(whole(shareAcknowledge, readGroup), readableTopics(shareAcknowledge)),
] as const;
