import { describe, expect, it } from "vitest";
import { parsePrincipalRules } from "./principal-rules.ts";

const { raw } = String;

/** Pattern, replacement, name, and the result of Kafka 4.4's SslPrincipalMapper on Java 17. */
const MAPPINGS: readonly (readonly [string, string, string, string | undefined])[] = [
  [raw`CN=(\p{L}+) (\pL)\P{Lu}`, "$2$1", "CN=Jörg λx", "λJörg"],
  ["CN=([]a0-9-]+)", "$1", "CN=]a1-", "]a1-"],
  [raw`CN=\x62\x{63}\,\=\[{2}`, "x", "CN=bc,=[[", "x"],
  [raw`CN=(?<user>\w+)`, "<$" + "{user}>", "CN=a", "<a>"],
  [raw`\ACN=\Qa.b\E\z`, "x", "CN=a.b", "x"],
  [raw`\ACN=\Qa.b\E\z`, "x", "CN=axb", undefined],
  ["CN=(?i)admin", "x", "CN=ADMIN", "x"],
  ["CN=(?i)admin", "x", "cn=admin", undefined],
  ["(?i:cn)=a", "x", "CN=A", undefined],
  ["(?i)CN=[^a]", "x", "CN=A", undefined],
  [raw`CN=a\sb`, "x", "CN=a\u00a0b", undefined],
  ["CN=.", "x", "CN=\u0085", undefined],
  ["CN=.", "x", "CN=😀", "x"],
  ["CN=a$.*", "x", "CN=a\n", undefined],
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
    ["(?!admin).*/x", "unsupported Perl syntax: (?!"],
    ["(?<=a)b/x", "(?<=a)b"],
    [raw`(a)\1/x`, raw`invalid escape sequence: \1`],
    ["a++/x", "++"],
    ["(?x)a/x", "(?x"],
    ["(?U)a/x", "(?U) is not supported"],
    ["a(?i)*/x", "(?i)* is not supported"],
    ["(?i)ä/x", "ä after (?i) is not supported"],
    [raw`\p{Alpha}/x`, raw`\p{Alpha}`],
    [raw`\0141/x`, raw`\0 is not supported`],
    [raw`\v/x`, raw`\v is not supported`],
    ["[a-z&&[^b]]/x", "&& in a character class"],
    ["[a[0-9]]/x", "[ in a character class"],
    ["(a*)+/x", "can match empty text"],
    ["a{b/x", "does not start a repetition"],
    ["[a/x", "missing closing ]"],
    ["(a)/$$1", "$ must be followed by a group number"],
    ["a/$1", "no group $1"],
    ["(a)/$" + "{user}", "no group"],
  ])("%s is rejected", (rule, reason) => expect(() => parsePrincipalRules(`RULE:${rule}/`)).toThrow(reason));

  it.each(["CN=\u212aafka", "CN=a\rb", "CN=a\n"])("gives no user to %j, which Java may match differently", (name) => {
    expect(parsePrincipalRules("RULE:(?i)CN=kafka/admin/,RULE:CN=(.*)/$1/,DEFAULT")(name)).toBeUndefined();
    expect(parsePrincipalRules("DEFAULT")(name)).toBe(name);
  });

  it("gives no user to a name with a combining mark only if a rule has a word boundary", () => {
    expect(parsePrincipalRules("RULE:^CN=admin\\b.*/admin/,DEFAULT")("CN=admin\u0301")).toBeUndefined();
    expect(parsePrincipalRules("RULE:CN=(.*)/$1/")("CN=admin\u0301")).toBe("admin\u0301");
  });
});
