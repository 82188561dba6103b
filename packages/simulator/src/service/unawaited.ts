/** The parts of a test of vitest that are used here. */
interface VitestTest {
  readonly type: string;
  readonly concurrent?: boolean;
  readonly result?: { readonly state: string };
  readonly context: { onTestFinished(hook: () => void): void };
}

/**
 * Fails the current test if it passes while the simulation is still running. Vitest would end its worker and report a
 * pass, whereas Jest and `node:test` report the stray promise themselves.
 */
export function requireAwait<Result>(simulation: Promise<Result>): Promise<Result> {
  const test: VitestTest | undefined = Reflect.get(globalThis, "__vitest_worker__")?.current;
  // Among concurrent tests, the current one is merely the one that started last.
  if (test?.type !== "test" || test.concurrent || test.result?.state !== "run") return simulation;
  let isRunning = true;
  test.context.onTestFinished(() => {
    if (isRunning && test.result?.state !== "fail")
      throw new Error("the test ended before simulate(); await its result");
  });
  return simulation.finally(() => {
    isRunning = false;
  });
}
