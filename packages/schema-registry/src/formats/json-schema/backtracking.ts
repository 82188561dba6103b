/**
 * Matches an ECMA-262 pattern by backtracking, within a budget. `RegExp` only checks the syntax and matches single
 * characters. Given a whole pattern, it can take exponential time even to compile, and nothing can interrupt that.
 */
import type { Spend } from "./budget.ts";

const TOKEN =
  /\\(?:[upP]\{[^}]*\}|ud[89ab]\w\w\\ud[c-f]\w\w|u[\da-f]{4}|x[\da-f]{2}|c[a-z]|k<[^>]*>|\d+|.)|\[(?:\\.|[^\]\\])*\]|\((?:\?(?:<?[=!]|<[^>]*>|[a-z-]*:))?|(?:[*+?]|\{\d+(?:,\d*)?\})\??|./gisu;
const QUANTIFIER = /^(?:([*+?])|\{(\d+)(,?)(\d*)\})(\??)$/;
const MAX_NESTING = 100;
/** The maximum number of alternatives that wait to be tried, each of which holds about 200 bytes. */
const MAX_CHOICES = 500_000;
/** The cost of one move, and of compiling one character or class, in steps of the budget. */
const MOVE_COST = 0.1;
const ATOM_COST = 20;

type Node =
  /** One character, or an assertion such as `^`. What it consumes is its group 1. */
  | { readonly type: "atom"; readonly regExp: RegExp }
  /** The nodes of each alternative are in the order of matching, which is reversed in a lookbehind. */
  | { readonly type: "choice"; readonly alternatives: readonly (readonly Node[])[] }
  | { readonly type: "group"; readonly group: number; readonly body: Node }
  | { readonly type: "look"; readonly isBehind: boolean; readonly isNegated: boolean; readonly body: Node }
  | { readonly type: "backreference"; readonly group: number }
  | Repetition;

interface Repetition {
  readonly type: "repetition";
  readonly body: Node;
  readonly min: number;
  readonly max: number;
  readonly isGreedy: boolean;
  /** The first and last group in the body, which each iteration resets. */
  readonly groups: readonly [number, number];
}

/** What remains to be matched. A group or repetition is visited again after its body, with the body's `start`. */
interface Task {
  readonly node: Node;
  readonly next: Task | undefined;
  readonly start?: number;
  readonly iterations?: number;
}

/** The assignments to groups, latest first. */
interface Capture {
  readonly groups: readonly [number, number];
  readonly text: string;
  readonly previous: Capture | undefined;
}

interface State {
  task: Task | undefined;
  position: number;
  captures: Capture | undefined;
}

export class BacktrackingPattern {
  readonly #flags: string;
  readonly #spend: Spend;
  readonly #fail: (reason: string) => never;
  /** The opening token of each capturing group, from index 1. */
  readonly #openers: readonly string[];
  readonly #atoms = new Map<string, Node>();
  readonly #root: Node;
  #groups = 0;
  #hasBackreferences = false;

  /** @param source A pattern that `RegExp` accepts with these flags. */
  constructor(source: string, flags: string, spend: Spend, fail: (reason: string) => never) {
    const tokens: string[] = source.match(TOKEN) ?? [];
    this.#flags = flags;
    this.#spend = spend;
    this.#fail = fail;
    this.#openers = ["", ...tokens.filter(isCapturing)];
    this.#root = this.#parse(tokens.values(), false, 0);
  }

  test(text: string): boolean {
    const task = { node: this.#root, next: undefined };
    for (let position = 0; position <= text.length; position++) {
      if (this.#run(text, { task, position, captures: undefined }, false)) return true;
      if (this.#flags.includes("u") && text.codePointAt(position)! > 0xffff) position++;
    }
    return false;
  }

  /** Reads alternatives up to the end of the current group. */
  #parse(tokens: Iterator<string>, isBackward: boolean, depth: number): Node {
    if (depth > MAX_NESTING) this.#fail(`its groups are nested more than ${MAX_NESTING} deep`);
    const alternatives: Node[][] = [[]];
    let firstGroup = 0;
    for (let token = tokens.next().value; token !== undefined && token !== ")"; token = tokens.next().value) {
      const nodes = alternatives.at(-1)!;
      const quantifier = QUANTIFIER.exec(token);
      if (token === "|") alternatives.push([]);
      else if (quantifier) nodes.push(repeat(nodes.pop()!, quantifier, [firstGroup, this.#groups]));
      else {
        firstGroup = this.#groups + 1;
        nodes.push(
          token[0] === "(" ? this.#parseGroup(token, tokens, isBackward, depth) : this.#parseAtom(token, isBackward),
        );
      }
    }
    return { type: "choice", alternatives: isBackward ? alternatives.map((nodes) => nodes.reverse()) : alternatives };
  }

  #parseGroup(opener: string, tokens: Iterator<string>, isBackward: boolean, depth: number): Node {
    if (opener === "(?:") return this.#parse(tokens, isBackward, depth + 1);
    if (isCapturing(opener))
      return { type: "group", group: ++this.#groups, body: this.#parse(tokens, isBackward, depth + 1) };
    if (opener.endsWith(":")) this.#fail("set its flags at its start, as in (?i)");
    const isBehind = opener.includes("<");
    return { type: "look", isBehind, isNegated: opener.endsWith("!"), body: this.#parse(tokens, isBehind, depth + 1) };
  }

  #parseAtom(token: string, isBackward: boolean): Node {
    const group = token.startsWith("\\k<")
      ? this.#openers.indexOf(`(?${token.slice(2)}`)
      : Number(/^\\([1-9]\d*)$/.exec(token)?.[1]);
    if (group > 0 && group < this.#openers.length) {
      this.#hasBackreferences = true;
      return { type: "backreference", group };
    }
    // Without a group of that number, `\1` is an octal escape.
    const atom = token === "\\1" ? "\\x01" : token;
    const source = isBackward ? `(?<=(${atom}))` : `(${atom})`;
    if (!this.#atoms.has(source)) {
      this.#spend(ATOM_COST + token.length);
      this.#atoms.set(source, { type: "atom", regExp: new RegExp(source, `${this.#flags}y`) });
    }
    return this.#atoms.get(source)!;
  }

  /** Returns the final state of the first match. */
  #run(text: string, initial: State, isBackward: boolean): State | undefined {
    const choices: State[] = [];
    let state: State | undefined = initial;
    while (state?.task) {
      this.#spend(MOVE_COST);
      if (!this.#move(text, state, choices, isBackward)) state = choices.pop();
      if (choices.length > MAX_CHOICES) this.#fail("it needs too much memory for this text");
    }
    return state;
  }

  /** Performs the next task of a state, and records its alternatives in `choices`. Returns false if it fails. */
  #move(text: string, state: State, choices: State[], isBackward: boolean): boolean {
    const { position, captures } = state;
    const { node, next, start, iterations = 0 } = state.task!;
    state.task = next;
    switch (node.type) {
      case "atom": {
        node.regExp.lastIndex = position;
        const length = node.regExp.exec(text)?.[1]?.length;
        state.position += (isBackward ? -1 : 1) * (length ?? 0);
        return length !== undefined;
      }
      case "choice":
        for (const nodes of node.alternatives.toReversed()) {
          this.#spend(MOVE_COST * (1 + nodes.length));
          const task = nodes.reduceRight<Task | undefined>((rest, one) => ({ node: one, next: rest }), next);
          choices.push({ task, position, captures });
        }
        // Failing resumes the first alternative.
        return false;
      case "group":
        if (start === undefined) state.task = { node: node.body, next: { node, next, start: position } };
        else this.#assign(state, [node.group, node.group], text.substring(start, position));
        return true;
      case "look": {
        const match = this.#run(
          text,
          { task: { node: node.body, next: undefined }, position, captures },
          node.isBehind,
        );
        if (match) state.captures = match.captures;
        return node.isNegated === !match;
      }
      case "backreference": {
        const captured = this.#captured(captures, node.group);
        state.position += (isBackward ? -1 : 1) * captured.length;
        const found = text.substring(position, state.position);
        return this.#flags.includes("i") ? found.toLowerCase() === captured.toLowerCase() : found === captured;
      }
      case "repetition": {
        // An optional iteration must consume something.
        if (start === position && iterations > node.min) return false;
        if (iterations >= node.max) return true;
        const task = { node: node.body, next: { node, next, start: position, iterations: iterations + 1 } };
        const isOptional = iterations >= node.min;
        const repeating = isOptional && !node.isGreedy ? { task, position, captures } : state;
        if (isOptional) choices.push(node.isGreedy ? { task: next, position, captures } : repeating);
        repeating.task = task;
        this.#assign(repeating, node.groups, "");
        return true;
      }
    }
  }

  #assign(state: State, groups: readonly [number, number], text: string): void {
    if (!this.#hasBackreferences || groups[0] > groups[1]) return;
    // The cost also bounds the memory of the list.
    this.#spend(10 * MOVE_COST);
    state.captures = { groups, text, previous: state.captures };
  }

  #captured(captures: Capture | undefined, group: number): string {
    let capture = captures;
    while (capture && (group < capture.groups[0] || group > capture.groups[1])) {
      this.#spend(MOVE_COST);
      capture = capture.previous;
    }
    this.#spend((MOVE_COST * (capture?.text.length ?? 0)) / 10);
    return capture?.text ?? "";
  }
}

function isCapturing(token: string): boolean {
  return token === "(" || (token.startsWith("(?<") && token.endsWith(">"));
}

function repeat(body: Node, quantifier: RegExpExecArray, groups: readonly [number, number]): Repetition {
  const [, symbol, low, comma, high, lazy] = quantifier;
  const min = symbol ? Number(symbol === "+") : Number(low);
  const max = symbol === "?" ? 1 : symbol || (comma && !high) ? Infinity : Number(high || low);
  return { type: "repetition", body, min, max, isGreedy: !lazy, groups };
}
