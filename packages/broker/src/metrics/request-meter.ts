import { type AnyApi, errorCodes } from "@chronik/kafka-protocol";
import { DurationHistogram } from "./duration-histogram.ts";
import { type ErrorCodePaths, eachErrorCode, errorCodePaths } from "./error-code-paths.ts";
import { isFetchApi } from "./fetch-apis.ts";

/** Error codes start at −1 and have no large gaps. */
const CODES = Math.max(...Object.values(errorCodes)) + 2;

/** Request statistics of one API. */
export class ApiMeter {
  readonly api: AnyApi;
  /** By version. */
  readonly requests: Float64Array;
  readonly times = new DurationHistogram();
  /** Like `times`, but without the time that fetches wait for new records. */
  readonly latencies: DurationHistogram;
  throttled = 0;
  throttledMs = 0;
  readonly #errorPaths: ErrorCodePaths;
  /** By code, from −1 on. */
  readonly #errors = new Float64Array(CODES);
  readonly #count = (code: number): void => {
    this.#errors[code + 1]!++;
  };

  constructor(api: AnyApi) {
    this.api = api;
    this.latencies = isFetchApi(api.key) ? new DurationHistogram() : this.times;
    this.requests = new Float64Array(api.versionMax + 1);
    this.#errorPaths = errorCodePaths(api.response.fields);
  }

  /** Null for a request that gets no response. */
  responded(response: object | null): void {
    if (response === null) return;
    eachErrorCode(response, this.#errorPaths, this.#count);
    const { throttleTimeMs = 0 } = response as { readonly throttleTimeMs?: number };
    if (throttleTimeMs <= 0) return;
    this.throttled++;
    this.throttledMs += throttleTimeMs;
  }

  /** The error codes that have occurred, including 0. */
  *errors(): Iterable<{ readonly code: number; readonly count: number }> {
    for (const [at, count] of this.#errors.entries()) if (count > 0) yield { code: at - 1, count };
  }
}

/** Counts client requests and measures their time from decoding until the response is ready. */
export class RequestMeter {
  readonly #clock: { monotonicMs(): number };
  /** By API key; only APIs that have been used. */
  readonly #apis = new Map<number, ApiMeter>();

  constructor(clock: { monotonicMs(): number }) {
    this.#clock = clock;
  }

  nowMs(): number {
    return this.#clock.monotonicMs();
  }

  /**
   * @param beganMs The value of {@link nowMs} when the request arrived.
   * @param wokenMs Its value when a waiting fetch got data or timed out.
   */
  responded(api: AnyApi, version: number, beganMs: number, response: object | null, wokenMs = beganMs): void {
    const nowMs = this.#clock.monotonicMs();
    let meter = this.#apis.get(api.key);
    if (meter === undefined) {
      meter = new ApiMeter(api);
      this.#apis.set(api.key, meter);
    }
    meter.requests[version]!++;
    meter.times.add(nowMs - beganMs, nowMs);
    if (meter.latencies !== meter.times) meter.latencies.add(nowMs - wokenMs, nowMs);
    meter.responded(response);
  }

  /** Undefined if the API has not been used. */
  of(api: AnyApi): ApiMeter | undefined {
    return this.#apis.get(api.key);
  }

  apis(): readonly ApiMeter[] {
    return [...this.#apis.values()].sort((a, b) => a.api.key - b.api.key);
  }
}
