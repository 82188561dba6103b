import { errorCodes } from "@chronik/kafka-protocol";
import type { ApiRequest } from "./api-request.ts";

/** `GET topic-names`: returns the names of all topics that the viewer may describe. */
export async function listTopicNames({ cluster }: ApiRequest): Promise<string[]> {
  const { topics } = await cluster.describe(null);
  return topics.flatMap(({ name, errorCode }) =>
    name === null || errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED ? [] : [name],
  );
}
