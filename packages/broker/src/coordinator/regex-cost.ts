/** Estimates the work of compiling an RE2 expression, without compiling it. */

/** Maximum of {@link estimateCompileCost}. One unit is about the time to compile one instruction. */
export const COMPILE_COST_MAX = 50_000;
/** Cost of a Unicode class such as `\pL`, which expands to hundreds of ranges. */
const UNICODE_CLASS_COST = 200;
/** Cost of a case-insensitive range beyond ASCII, which is folded one code point at a time. */
const FOLDED_RANGE_COST = 10_000;

/** An escape sequence that stands for one character or for a class. */
const ESCAPE = String.raw`\\(?:[pPx]\{[^}]*\}?|[pP].|x..|[0-7]{1,3}|.|$)`;
const CLASS_CHARACTER = `(?:${ESCAPE}|.)`;
/** A character or a range. The upper bound of a range may be `[`, which then does not start a named class. */
const CLASS_RANGE = String.raw`${CLASS_CHARACTER}(?:-(?!\])${CLASS_CHARACTER})?`;
const CLASS_ITEM = String.raw`(?:\[:\^?[a-z]+:\]|(?=\\[pPdDsSwW])${ESCAPE}|${CLASS_RANGE})`;
/** Splits an expression as the RE2 parser does. Unterminated tokens extend to the end, so there is no backtracking. */
const TOKEN = new RegExp(
  [
    String.raw`(?<empty>\\Q\\E|\(\?[imsU-]*\))`,
    String.raw`\\Q.*?(?:\\E|$)`,
    ESCAPE,
    String.raw`\[\^?${CLASS_ITEM}?(?:(?!\])${CLASS_ITEM})*\]?`,
    String.raw`\{(?<min>\d+)(?:,(?<max>\d*))?\}`,
    ".",
  ].join("|"),
  "gsu",
);

/**
 * Returns an upper bound on the work of compiling, because re2js itself allows more than a million instructions. A
 * Unicode class or a case-insensitive range is counted even if it is escaped.
 */
export function estimateCompileCost(source: string): number {
  const occurrences = (pattern: RegExp): number => source.match(pattern)?.length ?? 0;
  const foldedRanges = /\(\?[msU-]*i/.test(source) ? occurrences(/-(?:\\x\{|\P{ASCII})/gu) : 0;
  return (
    source.length +
    countRepeatedTokens(source) +
    occurrences(/\\p/gi) * UNICODE_CLASS_COST +
    foldedRanges * FOLDED_RANGE_COST
  );
}

/** Returns the number of tokens that expanding the counted repetitions adds. Stops counting above the cost limit. */
function countRepeatedTokens(source: string): number {
  /** The value of `size` at the start of each open group. */
  const groupStarts: number[] = [];
  let size = 0;
  let added = 0;
  /** The size of the operand to which a repetition would apply. */
  let operand = 0;
  for (const { 0: token, groups = {} } of source.matchAll(TOKEN)) {
    // A repetition after flags or empty quotes applies to what precedes them.
    if (groups.empty !== undefined) continue;
    let growth = token.startsWith("\\Q") ? token.length : 1;
    if (groups.min !== undefined) {
      growth = (operand + 1) * (Math.max(1, Number(groups.min), Number(groups.max ?? 0)) - 1);
      added += growth;
      if (added > COMPILE_COST_MAX) break;
    }
    if (token === "(") groupStarts.push(size);
    size += growth;
    if (token === ")") operand = size - (groupStarts.pop() ?? 0);
    else if (groups.min !== undefined || "*+?".includes(token)) operand += growth;
    else operand = 1;
  }
  return added;
}
