/** The public types of the comparison. */
import type { SimulationOptions, SimulationSummary } from "../service/types.ts";

/**
 * The options of `simulateAndCompare`. The `input` of each topic must be an array, because all runs need the same one.
 */
export interface ComparisonOptions extends Omit<SimulationOptions, "check"> {
  /**
   * The tables, topics, URLs and fields that may differ, such as `audit`, `outbox.attempts` or `events.value.host`. In
   * the name of a field, `a\.b` stands for a property with a dot in its name, and `tags[#]` for the order of an array.
   * A name that matches nothing gets a warning.
   */
  readonly ignore?: readonly string[];
  /**
   * Stand-ins for HTTP services. The requests that they receive are compared too, unlike those to the handlers in
   * `http`.
   */
  readonly responses?: readonly FixedResponse[];
  /** The URLs of the `responses` whose GET requests have an effect, and are compared like POST requests. */
  readonly compareGet?: readonly string[];
  /** Only warns if most inputs fail without any fault, as they do in a test of error handling. Default: `false`. */
  readonly allowErrors?: boolean;
  /** Only warns of inconclusive seeds, unless all seeds are inconclusive. Default: `false`. */
  readonly allowInconclusive?: boolean;
  /** Called with a line of text before each run (`"run"`), and with notes on what is compared (`"note"`). */
  readonly onProgress?: (line: string, kind: "run" | "note") => void;
}

/**
 * The response that a stand-in gives to every request for a route. If several routes match a request, the one with the
 * longest path responds.
 */
export interface FixedResponse {
  /** An origin, which covers all its paths, or a URL without a query. A `*` in the path matches any text. */
  readonly url: string;
  /** The HTTP method. Default: all methods. */
  readonly method?: string;
  /** The status, from 200 to 599. Default: 200. */
  readonly status?: number;
  /** The body. Default: `{}`. */
  readonly body?: string;
  /** The path of a file with the body, in place of `body`. */
  readonly bodyFile?: string;
  /**
   * The content type, which a binary file requires. Default: `application/json` if the body is JSON, and otherwise
   * `text/plain`.
   */
  readonly contentType?: string;
  /** Further headers of the response. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** The result of a comparison in which no seed differed. */
export interface ComparisonSummary extends SimulationSummary {
  /** The topics in which runs with faults had repeated records. This is at-least-once delivery, not a failure. */
  readonly repeated: readonly { readonly topic: string; readonly seeds: readonly number[] }[];
  /** The fields with random ids or values of a sequence, which were compared only by what they refer to. */
  readonly ignored: readonly string[];
  /** The seeds that prove nothing. It is empty without `allowInconclusive`. */
  readonly inconclusive: readonly number[];
  /** Messages about errors without faults, inconclusive seeds, and new 4xx statuses. */
  readonly warnings: readonly string[];
}
