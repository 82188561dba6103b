/** What the comparison of one sequence needs, and what it finds. */
import type { Endpoint, LocalRegistry, Request } from "./endpoint.ts";
import type { Difference } from "./explanation.ts";
import type { Observation } from "./observation.ts";
import type { SequenceOptions } from "./sequence.ts";

export interface Setup extends Omit<SequenceOptions, "prefix"> {
  readonly local: LocalRegistry;
  readonly chronik: Endpoint;
  readonly confluent: Endpoint;
  readonly differences: readonly Difference[];
}

export interface Outcome {
  /** The requests that were sent, each with Chronik's status. */
  readonly history: { readonly request: Request; readonly status: number }[];
  /** The name of each listed difference that occurred. */
  readonly listed: string[];
  unlisted?: Observation;
  /** The listed difference after which the registries could not be given the same state again. */
  endedAt?: string;
  /** Whether Confluent used an id from before the sequence, which can be the cause of an unlisted difference. */
  hasForeignId?: boolean;
}
