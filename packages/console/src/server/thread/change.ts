import type { ApiError } from "../../api.ts";
import type { Job } from "./messages.ts";

type Request = Pick<Job, "method" | "url">;

/** Returns whether a job can change the cluster. */
export function isChange({ method, url }: Request): boolean {
  return method !== "GET" && !url.startsWith("/session");
}

/** Returns what to add to the error of a job that was interrupted after it had started. */
export function interruptionOf(job: Request): Pick<ApiError, "isOutcomeUnknown"> {
  return isChange(job) ? { isOutcomeUnknown: true } : {};
}
