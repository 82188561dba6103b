import type { InterceptedRequest } from "@chronik/broker";
import { type AnyApi, metadata } from "@chronik/kafka-protocol";
import type { NextRequests } from "../types.ts";
import { invalid } from "./control-error.ts";
import { errorResponse } from "./error-response.ts";
import { expectOptions } from "./known-options.ts";
import { apiNamed, errorNamed, expectInteger } from "./named.ts";
import { matchesFilter } from "./request-filter.ts";

/** Applies a fault to a request. Must call `respond` instead of the request's own `respond`. */
export type Effect = (request: InterceptedRequest, respond: (response: unknown) => void) => void;

interface Fault {
  readonly api: AnyApi;
  readonly which: NextRequests;
  readonly effect: Effect;
  left: number;
}

/** The maximum delay of a Node.js timer. */
const DELAY_MS_MAX = 2 ** 31 - 1;

/** The queue of pending faults. Each request takes the first fault that matches it. */
export class Faults {
  #waiting: Fault[] = [];
  readonly #delayed = new Set<NodeJS.Timeout>();

  fail(api: string, error: string | number, which: NextRequests = {}): void {
    const code = errorNamed(error);
    this.#add(api, which, (request, respond) => failWith(code, request, respond));
  }

  delay(api: string, delayMs: number, which: NextRequests = {}): void {
    if (expectInteger("delayMs", delayMs, 0) > DELAY_MS_MAX) throw invalid(`delayMs must be at most ${DELAY_MS_MAX}`);
    this.#add(api, which, (request, respond) => {
      request.handle((response) => {
        const timer = setTimeout(() => {
          this.#delayed.delete(timer);
          respond(response);
        }, delayMs);
        this.#delayed.add(timer);
      });
    });
  }

  disconnect(api: string, which: NextRequests = {}): void {
    this.#add(api, which, ({ context }) => context.close("disconnectNext() was called"));
  }

  dropResponse(api: string, which: NextRequests = {}): void {
    this.#add(api, which, (request) => request.handle(() => request.context.close("dropNextResponse() was called")));
  }

  reset(): void {
    this.#waiting = [];
  }

  /** Also discards delayed responses. */
  close(): void {
    this.reset();
    for (const timer of this.#delayed) clearTimeout(timer);
    this.#delayed.clear();
  }

  /** Returns the fault to apply to this request, or undefined if it is handled normally. */
  take(request: InterceptedRequest, sessionTopicIds: readonly string[]): Effect | undefined {
    if (this.#waiting.length === 0) return undefined;
    const filtered = { ...request, clientId: request.context.clientId, sessionTopicIds };
    const fault = this.#waiting.find(({ api, which }) => api.key === request.api.key && matchesFilter(which, filtered));
    if (fault === undefined) return undefined;
    if (--fault.left === 0) this.#waiting = this.#waiting.filter((each) => each !== fault);
    return fault.effect;
  }

  #add(api: string, which: NextRequests, effect: Effect): void {
    expectOptions("a request filter", which);
    const { times = 1 } = which;
    const left = times === Number.POSITIVE_INFINITY ? times : expectInteger("times", times, 1);
    this.#waiting.push({ api: apiNamed(api), which, effect, left });
  }
}

function failWith(code: number, request: InterceptedRequest, respond: (response: unknown) => void): void {
  const { api, body, context } = request;
  if (expectsNoResponse(body)) return context.close("failNext() failed a request that expects no response");
  const failed = errorResponse(api, context.apiVersion, body, code);
  if (api.key !== metadata.key) return respond(failed);
  (body as { allowAutoTopicCreation: boolean }).allowAutoTopicCreation = false;
  // Keep the broker list, because clients send their next requests to those nodes.
  request.handle((response) => {
    const { topics } = response as { readonly topics: readonly object[] };
    respond({
      ...(response as object),
      topics: topics.map((topic) => ({ ...topic, errorCode: code, partitions: [] })),
    });
  });
}

/** Produce with acks=0. */
function expectsNoResponse(body: unknown): boolean {
  return (body as { readonly acks?: number }).acks === 0;
}
