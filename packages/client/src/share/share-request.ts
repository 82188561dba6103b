import {
  type AnyApi,
  errorCodes,
  type RequestInputOf,
  type ResponseOf,
  shareGroupDescribe,
} from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import type { Cluster, Destination } from "../cluster.ts";

/** Sends a request of a share group API, and explains the error if the broker is too old to have it. */
export async function shareRequest<Api extends AnyApi>(
  cluster: Cluster,
  destination: Destination,
  api: Api,
  body: RequestInputOf<Api>,
): Promise<ResponseOf<Api>> {
  try {
    return await cluster.request(destination, api, body);
  } catch (error) {
    if (!(error instanceof ClientError) || error.kafkaCode !== errorCodes.UNSUPPORTED_VERSION) throw error;
    const message = `the cluster does not support share groups, so it must be upgraded: ${error.message}`;
    throw new ClientError("REFUSED", message, { kafkaCode: error.kafkaCode, cause: error });
  }
}

/** @throws ClientError if the broker is too old for share groups. */
export async function checkShareSupport(cluster: Cluster): Promise<void> {
  await shareRequest(cluster, "any", shareGroupDescribe, { groupIds: [], includeAuthorizedOperations: false });
}
