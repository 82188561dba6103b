import { setTimeout as sleep } from "node:timers/promises";
import type { AdminRequest, Failure, ResponseTo } from "@chronik/backup";
import { ClientError, type Cluster, isRetriableError } from "@chronik/client";
import { alterReplicaLogDirs, errorCodes } from "@chronik/kafka-protocol";
import { occasionalNotes } from "./progress.ts";

const POLL_MS = 200;
const RETRY_MS = 1000;
/** Long enough for a node or the controller to be replaced. */
const RETRIES_MAX = 20;

/** Sends a request to the backup service of any node, and repeats it while nodes fail. All requests are idempotent. */
export async function requestBackup<Request extends AdminRequest>(
  cluster: Cluster,
  request: Request,
): Promise<ResponseTo<Request>> {
  const report = occasionalNotes();
  for (let retries = 0; ; ) {
    try {
      const response = await send(cluster, request);
      if (typeof response.error !== "string") return response as ResponseTo<Request>;
      if (!response.isInProgress) throw new ClientError(response.isTransient ? "NOT_NOW" : "REFUSED", response.error);
      retries = 0;
      report(response.error);
    } catch (error) {
      if (!isRetriableError(error) || retries++ === RETRIES_MAX) throw error;
      await sleep(RETRY_MS);
    }
  }
}

/** Repeats a request until `isFinal` accepts its response. */
export async function pollBackup<Request extends AdminRequest>(
  cluster: Cluster,
  request: Request,
  isFinal: (response: ResponseTo<Request>) => boolean,
): Promise<ResponseTo<Request>> {
  for (;;) {
    const response = await requestBackup(cluster, request);
    if (isFinal(response)) return response;
    await sleep(POLL_MS);
  }
}

async function send(cluster: Cluster, request: AdminRequest): Promise<Partial<Failure>> {
  const body = { dirs: [], backup: JSON.stringify(request) };
  const { backup } = await cluster.request("any", alterReplicaLogDirs, body, { versionMin: 2 });
  if (backup === null) throw new ClientError("REFUSED", "this broker has no continuous backup; upgrade it");
  if (backup.errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) {
    throw new ClientError(
      "REFUSED",
      "authorization failed: a restore needs Read on the topic, and Create on its new name",
    );
  }
  cluster.checkResponse(alterReplicaLogDirs, "the backup", backup);
  return JSON.parse(backup.response);
}
