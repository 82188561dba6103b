import { describe, expect, it } from "vitest";
import { parsePrincipalRules } from "./principal-rules.ts";

const { raw } = String;

/** Pattern, replacement, name, and the result of Kafka 4.4's SslPrincipalMapper on Java 17. */
const MAPPINGS: readonly (readonly [string, string, string, string | undefined])[] = [
  [raw`CN=(\p{Alpha}+)`, "$1", "CN=sales", "sales"],
  [raw`CN=(\p{Alpha}+)`, "$1", "CN=Jörg", undefined],
  [raw`CN=(\p{L}+) (\p{IsGreek})\P{Lu}`, "$2$1", "CN=Jörg λx", "λJörg"],
  [raw`\ACN=\Qa.b\E\z`, "x", "CN=a.b", "x"],
  [raw`\ACN=\Qa.b\E\z`, "x", "CN=axb", undefined],
  ["CN=([a-z&&[^b]]+)", "$1", "CN=ac", "ac"],
  ["CN=([a-z&&[^b]]+)", "$1", "CN=ab", undefined],
  ["CN=([]a[0-9]-]+)", "$1", "CN=]a1-", "]a1-"],
  ["CN=([^,]++),.*", "$1", "CN=a,O=b", "a"],
  ["CN=(?>a|ab)c", "x", "CN=abc", undefined],
  ["CN=(?i)admin", "x", "CN=ADMIN", "x"],
  ["CN=(?i)admin", "x", "cn=admin", undefined],
  ["(?i:cn)=a", "x", "CN=A", undefined],
  ["(?i)CN=ä", "x", "CN=Ä", undefined],
  ["(?i)CN=[^a]", "x", "CN=A", undefined],
  [raw`CN=a\sb`, "x", "CN=a\u00a0b", undefined],
  [raw`CN=a\hb`, "x", "CN=a\u00a0b", "x"],
  ["CN=.", "x", "CN=\u0085", undefined],
  ["(?s)CN=.", "x", "CN=\n", "x"],
  ["CN=.", "x", "CN=😀", "x"],
  ["CN=a$.*", "x", "CN=a\n", undefined],
  [raw`(?x) CN= (\w+) # name`, "$1", "CN=a", "a"],
  [raw`CN=\0141\x62\x{63}\,\=`, "x", "CN=abc,=", "x"],
  [raw`CN=(?<user>\w+),O=\k<user>,L=\1`, "<$" + "{user}>", "CN=a,O=a,L=a", "<a>"],
  [raw`CN=(?!admin)(\w+)(?<=s)`, "$0:$1", "CN=sales", "CN=sales:sales"],
  ["CN=(.*?)(,.*)?", "$1|$2", "CN=a,O=b", "|a,O=b"],
  ["CN=(a)(?:,OU=([^,]+))*", "$1@$2", "CN=a,OU=b,OU=c", "a@c"],
  ["(.*)", "<$1>", "CN=a", "<CN=a><>"],
  ["CN=(.)", raw`\$$11&\n`, "CN=a", "$a1&n"],
];

describe("a principal rule", () => {
  it.each(MAPPINGS)("%s/%s maps %j to %j, as in Kafka", (pattern, replacement, name, user) => {
    expect(parsePrincipalRules(`RULE:${pattern}/${replacement}/`)(name)).toBe(user);
  });

  it.each([
    ["(?U)a/x", "the flag (?U)"],
    ["(?iu)a/x", "(?u) together with (?i)"],
    [raw`\p{InGreek}/x`, raw`\p{InGreek} is not supported`],
    [raw`a\R/x`, raw`\R is not supported`],
    ["(a*)+/x", "can match empty text"],
    [raw`(a)?\1/x`, "may not have matched"],
    ["(?<=a+)b/x", "without a maximum length"],
    ["(?:(a)|b)+/$1", "$1 is not supported"],
    ["a{b/x", "not a valid quantifier"],
    ["[a/x", "not closed"],
    ["a)/x", "no opening one"],
    ["(a)/$$1", "$ must be followed by a group number"],
    ["a/$1", "no group $1"],
    ["(a)/$" + "{user}", "no group"],
  ])("%s is rejected", (rule, reason) => expect(() => parsePrincipalRules(`RULE:${rule}/`)).toThrow(reason));
});
