import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseJaas } from "./jaas.ts";

const PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
const AWKWARD = [..."ab10\"'\\;=/*,. ü\n\r\t\0😀"];

function optionsOf(line: string): Record<string, string> {
  const parsed = parseJaas(line);
  if (!parsed.ok) throw new Error(parsed.problem);
  return Object.fromEntries(parsed.value.options);
}

describe("parseJaas", () => {
  it("reads the class and its options", () => {
    const line = `${PLAIN} required\n  username="admin" password='a "b" c' user_alice=secret-1 ;`;
    const options = new Map([
      ["username", "admin"],
      ["password", 'a "b" c'],
      ["user_alice", "secret-1"],
    ]);
    expect(parseJaas(line)).toEqual({ ok: true, value: { className: PLAIN, options } });
  });

  it.each([
    ["escapes", String.raw`a="x\"y\\z\tq\101\q"`, { a: 'x"y\\z\tqAq' }],
    [
      "names with commas, quotes and umlauts",
      String.raw`"user_a,\"b"=c user_müller="grün"`,
      { 'user_a,"b': "c", user_müller: "grün" },
    ],
    ["comments", `a=b // c="d"\n /* ; */ e=f`, { a: "b", e: "f" }],
    ["punctuation in quotes", `a=";=//"`, { a: ";=//" }],
  ])("understands %s", (_what, options, expected) => {
    expect(optionsOf(`${PLAIN} required ${options};`)).toEqual(expected);
  });

  it.each([
    ["", /there is no login module/],
    [PLAIN, /not followed by required/],
    [`${PLAIN}\u00a0required password="s3cret";`, /no-break space/],
    [`${PLAIN} secret="s3cret";`, /not followed by required/],
    [`${PLAIN} required password=s3cret`, /no semicolon/],
    [`${PLAIN} required password="s3cret;`, /quote is not closed/],
    [`${PLAIN} required password=s3cret!;`, /option 2 is not name="value"/],
    [`${PLAIN} required password;`, /option 1 is not/],
    [`${PLAIN} required password=s3cret; x`, /only one login module/],
  ])("explains the error in %j without quoting the input", (line, problem) => {
    const parsed = parseJaas(line);
    expect(parsed).toEqual({ ok: false, problem: expect.stringMatching(problem) });
    expect(JSON.stringify(parsed)).not.toContain("s3cret");
  });

  it("round-trips any quoted value", () => {
    fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom(...AWKWARD) }), (value) => {
        const quoted = value.replace(/["\\]/g, "\\$&").replace(/\n/g, "\\n").replace(/\r/g, "\\r");
        expect(optionsOf(`${PLAIN} required a="${quoted}";`)).toEqual({ a: value });
      }),
    );
  });
});
