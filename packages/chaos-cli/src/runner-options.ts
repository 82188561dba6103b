/** The options of `runScenario`, any of which may be omitted. */
export interface RunnerOptions {
  /** Number of runs. Default 1. */
  readonly runs: number;
  /** First of three consecutive ports per node. Default: free ports. */
  readonly basePort: number | undefined;
  /** Parent directory for the runs' data. Undefined uses a temporary directory. */
  readonly data: string | undefined;
  /** Also keeps the data of passing runs, or with `cluster` their topics and groups. Default false. */
  readonly keep: boolean;
  /** Path of the `chronik` command. Default: the result of `findChronik(undefined)`. */
  readonly chronik: string | undefined;
  /** Shows the logs of KafkaJS. Default false. */
  readonly verbose: boolean;
  /** Whether to use mutual TLS between nodes, and TLS with SASL for clients. Default false. */
  readonly secure?: boolean | undefined;
  /** The `acks` setting of the producers. Default "all". */
  readonly acks?: "all" | 1 | undefined;
  /** Path of a file that describes a running cluster. By default, each run starts a new Chronik cluster. */
  readonly cluster?: string | undefined;
  /** Required with `cluster`. Receives the plan, which has been printed. Nothing is changed unless it returns true. */
  readonly confirm?: ((plan: string) => boolean | Promise<boolean>) | undefined;
  /** Path of an HTML timeline of all runs. By default none is written. */
  readonly report?: string | undefined;
  /** Receives each line of progress. Default: `console.log`. */
  readonly print: (line: string) => void;
  /** Aborts the current run, brings its nodes back, and skips the remaining runs. */
  readonly signal: AbortSignal;
}

/** Fills in one run, printing to the console, and no signal. @throws Error if `runs` or `acks` is invalid. */
export function withDefaults(given: Partial<RunnerOptions>): RunnerOptions {
  const { runs = 1, keep = false, verbose = false, print = console.log, signal = new AbortController().signal } = given;
  const { acks, basePort, data, chronik } = given;
  if (!(runs >= 1)) throw new Error(`runs must be at least 1, not ${runs}`);
  if (![undefined, "all", 1].includes(acks)) throw new Error(`acks must be "all" or 1, not ${JSON.stringify(acks)}`);
  return { ...given, runs, keep, verbose, print, signal, basePort, data, chronik };
}
