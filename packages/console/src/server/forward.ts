import type { ServerResponse } from "node:http";
import { beginResponse, sendError } from "./responses.ts";
import { interruptionOf } from "./thread/change.ts";
import type { ConsoleThread } from "./thread/console-thread.ts";
import type { Job } from "./thread/messages.ts";

export interface JobResult {
  readonly status: number;
  readonly body: unknown;
}

const FAILED = "The console's worker thread failed. It restarts with the next request.";
/** A browser that reads nothing for this long is disconnected, so that it does not hold a download slot. */
const STALL_MS_MAX = 60_000;
const SESSION_ENDED = { error: "Your session has ended. Sign in again.", signIn: true };

/**
 * Streams the thread's response to the browser, and cancels the job if the browser disconnects.
 *
 * @param hasSessionEnded Called before each part of the response, none of which is sent once it returns true.
 */
export function forward(
  thread: ConsoleThread,
  job: Omit<Job, "id">,
  response: ServerResponse,
  hasSessionEnded: () => boolean,
): void {
  if (hasSessionEnded()) return sendError(response, 401, SESSION_ENDED);
  let stall: NodeJS.Timeout | undefined;
  const cancel = thread.run(job, {
    head(status, headers) {
      if (!hasSessionEnded()) return beginResponse(response, status, headers).flushHeaders();
      cancel();
      sendError(response, 401, { ...SESSION_ENDED, ...interruptionOf(job) });
    },
    chunk(bytes, next) {
      if (hasSessionEnded()) response.destroy();
      else if (response.write(bytes)) next();
      else {
        stall = setTimeout(() => response.destroy(), STALL_MS_MAX);
        response.once("drain", () => {
          clearTimeout(stall);
          next();
        });
      }
    },
    end(isComplete) {
      // No drain event follows the end, and the job no longer holds a slot.
      clearTimeout(stall);
      if (isComplete) response.end();
      else response.destroy();
    },
    failed() {
      if (response.headersSent) response.destroy();
      else sendError(response, 503, { error: FAILED, ...interruptionOf(job) });
    },
  });
  response.once("close", () => {
    clearTimeout(stall);
    cancel();
  });
}

/** Runs a job and returns its buffered JSON response. */
export function runJob(thread: ConsoleThread, job: Omit<Job, "id">): Promise<JobResult> {
  return new Promise((resolve) => {
    const chunks: Uint8Array[] = [];
    let status = 500;
    thread.run(job, {
      head(given) {
        status = given;
      },
      chunk(bytes, next) {
        chunks.push(bytes);
        next();
      },
      end: () => resolve({ status, body: JSON.parse(Buffer.concat(chunks).toString()) }),
      failed: () => resolve({ status: 503, body: { error: FAILED } }),
    });
  });
}
