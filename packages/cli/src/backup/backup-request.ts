import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { ClientError, type Cluster, type Connection, isRetriableError, requireSupport } from "@chronik/client";
import { errorCodes, type RequestInputOf, type ResponseOf } from "@chronik/kafka-protocol";
import { type BackupOperation, type BackupOutcome, createRestorePoint } from "@chronik/kafka-protocol/internal";
import { occasionalNotes } from "./progress.ts";

const POLL_MS = 200;
const RETRY_MS = 1000;
/** Long enough for a node or the controller to be replaced. */
const RETRIES_MAX = 20;

/** A failure that the backup service has reported, as opposed to one of the connection or of authorization. */
export class BackupFailure extends ClientError {}

/** Sends a request to the backup service of any node, and repeats it while nodes fail. All requests are idempotent. */
export async function requestBackup<Api extends BackupOperation>(
  cluster: Cluster,
  api: Api,
  request: RequestInputOf<Api>,
  versionMin = 0,
): Promise<ResponseOf<Api>> {
  const report = occasionalNotes();
  // The work in progress is on one node, and another would start it over. The client's choice of "any" node changes
  // whenever that is briefly slow.
  let working: Connection | null = null;
  for (let retries = 0; ;) {
    try {
      const options = { versionMin };
      const sending = working?.request(api, request, options) ?? cluster.request("any", api, request, options);
      const response = await requireSupport("use the backup", sending);
      const { errorCode, failure } = response as BackupOutcome;
      checkAuthorized(cluster, api, request as NamedTopic, errorCode);
      if (failure === null) return response;
      if (!failure.isInProgress) throw new BackupFailure(failure.isTransient ? "NOT_NOW" : "REFUSED", failure.message);
      retries = 0;
      report(failure.message);
      working ??= await cluster.connectionTo("any");
    } catch (error) {
      working = null;
      if (!isRetriableError(error) || retries++ === RETRIES_MAX) throw error;
      await sleep(RETRY_MS);
    }
  }
}

/** Repeats a request until `isFinal` accepts its response. */
export async function pollBackup<Api extends BackupOperation>(
  cluster: Cluster,
  api: Api,
  request: RequestInputOf<Api>,
  isFinal: (response: ResponseOf<Api>) => boolean,
  versionMin = 0,
): Promise<ResponseOf<Api>> {
  for (;;) {
    const response = await requestBackup(cluster, api, request, versionMin);
    if (isFinal(response)) return response;
    await sleep(POLL_MS);
  }
}

/** Returns the time of a new restore point. It has no deadline, because the upload may be large. */
export async function storePoint(
  cluster: Cluster,
  { full, takeOver }: { readonly full?: boolean; readonly takeOver?: boolean },
): Promise<number> {
  const report = occasionalNotes();
  const request = { id: randomUUID(), full, takeOver };
  const { timeMs } = await pollBackup(cluster, createRestorePoint, request, ({ timeMs, waitsFor }) => {
    if (timeMs === -1) report(`waiting: ${waitsFor ?? "the upload is in progress"}`);
    return timeMs !== -1;
  });
  return timeMs;
}

/** The fields that the request to restore a topic has. */
interface NamedTopic {
  readonly topic?: string;
  readonly name?: string;
}

function checkAuthorized(cluster: Cluster, api: BackupOperation, { topic, name }: NamedTopic, errorCode: number): void {
  if (errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) {
    const names = topic === undefined || name === undefined ? "" : ` (${topic}, to be restored as ${name})`;
    throw new ClientError(
      "REFUSED",
      `authorization failed: a restore needs Read on the topic, and Create on its new name${names}`,
    );
  }
  cluster.checkResponse(api, "the backup", { errorCode });
}
