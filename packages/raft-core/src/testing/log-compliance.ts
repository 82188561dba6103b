import { compactionCases } from "./compaction-cases.ts";
import { crashCases } from "./crash-cases.ts";
import { readAndWriteCases } from "./read-and-write-cases.ts";
import { LogRig, type RaftLogUnderTest } from "./rig.ts";

/** One requirement on a log. `run` throws if it is not met. */
export interface ComplianceCase {
  readonly name: string;
  readonly run: () => Promise<void>;
}

/**
 * Returns the tests that a {@link RaftLog} must pass, for any test runner.
 *
 * @param make Called at least once per test, for a new and empty log each time.
 * @example
 * ```js
 * for (const { name, run } of raftLogCompliance(makeLog)) test(name, run);
 * ```
 */
export function raftLogCompliance(make: () => RaftLogUnderTest | Promise<RaftLogUnderTest>): readonly ComplianceCase[] {
  const cases = [...readAndWriteCases, ...compactionCases, ...crashCases];
  return cases.map(({ name, run }) => ({ name, run: () => run(() => LogRig.over(make)) }));
}
