/**
 * The operations of a mirror. Each is sent to the controller, and retried while the controller changes or is busy.
 *
 * They fail with a `ClientError`, whose message can have several lines. Text in a response is not escaped.
 */
import { escapeLines } from "@chronik/common";
import { errorCodes, type RequestInputOf, type ResponseOf } from "@chronik/kafka-protocol";
import * as operations from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError, withRetries } from "../cluster.ts";
import { requireSupport } from "../unsupported.ts";

export type StartMirrorRequest = RequestInputOf<typeof operations.startMirror>;
export type MirrorPlan = ResponseOf<typeof operations.startMirror>;
export type MirrorDescription = ResponseOf<typeof operations.describeMirror>;
export type PromoteMirrorRequest = RequestInputOf<typeof operations.promoteMirror>;
export type MirrorPromotion = ResponseOf<typeof operations.promoteMirror>;
export type ImportUsersRequest = RequestInputOf<typeof operations.importUsers>;
export type UserImport = ResponseOf<typeof operations.importUsers>;
export type MirrorStop = ResponseOf<typeof operations.stopMirror>;

type Operation = (typeof operations)["startMirror" | "describeMirror" | "promoteMirror" | "stopMirror" | "importUsers"];

/** For a plan or a promotion, the controller reads all topics, groups and ACLs of the source before it responds. */
const SOURCE_READ_TIMEOUT_MS = 180_000;
/** The controller's message for these codes is a complete explanation, and a retry would not help. */
const EXPLAINED: readonly number[] = [errorCodes.BROKER_NOT_AVAILABLE, errorCodes.INVALID_REQUEST];

/** Plans a mirror, and starts, resumes or changes it unless this is a dry run or the plan has obstacles. */
export function startMirror(cluster: Cluster, request: StartMirrorRequest): Promise<MirrorPlan> {
  const task = `${request.dryRun ? "plan" : "start"} the mirror`;
  return send(cluster, task, operations.startMirror, request, SOURCE_READ_TIMEOUT_MS);
}

/** Returns the state of the mirror, which is `none` if the cluster has none. */
export function describeMirror(cluster: Cluster): Promise<MirrorDescription> {
  return send(cluster, "describe the mirror", operations.describeMirror, {});
}

/** Makes one attempt to promote mirror topics. If the response has `waitsFor`, nothing was promoted. */
export function promoteMirror(cluster: Cluster, request: PromoteMirrorRequest): Promise<MirrorPromotion> {
  return send(cluster, "promote the mirror", operations.promoteMirror, request, SOURCE_READ_TIMEOUT_MS);
}

/** Stops reading from the source. Topics that were not promoted stay read-only. */
export function stopMirror(cluster: Cluster): Promise<MirrorStop> {
  return send(cluster, "stop the mirror", operations.stopMirror, {});
}

/** Creates the SCRAM users of another cluster that this one lacks. */
export function importUsers(cluster: Cluster, request: ImportUsersRequest): Promise<UserImport> {
  return send(cluster, "import the users", operations.importUsers, request);
}

/** Returns whether an operation failed because the controller could not read the source. */
export function isSourceUnavailable(error: unknown): error is ClientError {
  return error instanceof ClientError && error.kafkaCode === errorCodes.BROKER_NOT_AVAILABLE;
}

function send<Api extends Operation>(
  cluster: Cluster,
  task: string,
  api: Api,
  request: RequestInputOf<Api>,
  timeoutMs?: number,
): Promise<ResponseOf<Api>> {
  const attempt = async (): Promise<ResponseOf<Api>> => {
    const options = timeoutMs === undefined ? {} : { timeoutMs };
    const response = await cluster.request(await cluster.controller(), api, request, options);
    const { errorCode, errorMessage } = response as ResponseOf<Operation>;
    if (EXPLAINED.includes(errorCode) && errorMessage !== null) {
      // The indentation keeps a line of the source's text from passing for a message of its own.
      const reason = escapeLines(errorMessage).replaceAll("\n", "\n  ");
      throw new ClientError("REFUSED", `cannot ${task}: ${reason}`, { kafkaCode: errorCode });
    }
    cluster.checkResponse(api, `cannot ${task}`, { errorCode, errorMessage });
    return response;
  };
  const isRetriable = (error: unknown): boolean => isRetriableError(error) && !cluster.isAborted;
  return requireSupport(task, withRetries(attempt, { isRetriable }));
}
