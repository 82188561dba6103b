/**
 * A reporter that appends a summary of the failures to the file that `CHRONIK_TEST_FAILURES` names. The caller prints
 * it last, so that it survives in a log of which only the end is kept.
 */
import { appendFileSync, mkdirSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import { stripVTControlCharacters } from "node:util";
import type { Reporter, SerializedError, TestModule } from "vitest/node";

const ROOT = resolve(import.meta.dirname, "..");
const FAILURES_MAX = 10;
const LINES_MAX = 10;
const COLUMNS_MAX = 300;

export default class FailureReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const failures = [
      ...modules.flatMap(failuresOf),
      ...unhandled.map((error) => summarize(`unhandled error in ${error.VITEST_TEST_PATH ?? "the run"}`, error)),
    ];
    if (failures.length === 0) return;
    const omitted = failures.splice(FAILURES_MAX).length;
    if (omitted > 0) failures.push(`and ${omitted} more`);
    const output = resolve(ROOT, process.env.CHRONIK_TEST_FAILURES!);
    mkdirSync(dirname(output), { recursive: true });
    appendFileSync(output, `${failures.join("\n")}\n`);
  }
}

/** Includes the errors of imports and hooks, which belong to the file or to a suite. */
function failuresOf(module: TestModule): string[] {
  const file = relative(ROOT, module.moduleId);
  return [
    { title: file, errors: module.errors() },
    ...[...module.children.allSuites()].map((suite) => ({
      title: `${file} > ${suite.fullName}`,
      errors: suite.errors(),
    })),
    ...[...module.children.allTests("failed")].map((test) => ({
      title: `${file} > ${test.fullName}`,
      errors: test.result().errors ?? [],
    })),
  ].flatMap(({ title, errors: [first] }) => (first === undefined ? [] : [summarize(title, first)]));
}

function summarize(title: string, error: SerializedError): string {
  const frame = error.stacks?.find(({ file }) => file.endsWith(".test.ts"));
  const text = [error.message, error.cause?.message, error.diff].filter(Boolean).join("\n");
  const lines = stripVTControlCharacters(text).split("\n").filter(Boolean).slice(0, LINES_MAX);
  const heading = `FAIL ${title}${frame === undefined ? "" : ` (line ${frame.line})`}`;
  return [heading, ...lines.map((line) => `  ${line.slice(0, COLUMNS_MAX)}`)].join("\n");
}
