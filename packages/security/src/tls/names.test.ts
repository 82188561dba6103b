import { describe, expect, it } from "vitest";
import { subjectOf } from "./distinguished-name.ts";
import { parsePrincipalRules } from "./principal-rules.ts";

describe("subjectOf formats names as Java does", () => {
  // The output of Java 17 for certificates that OpenSSL issued with these names.
  it.each([
    [
      'OU=Q \\"A\\"\\ ,O=Größe\\, Inc,L=München,ST=Bayern,C=DE',
      "3059310b3009060355040613024445310f300d06035504080c0642617965726e3111300f06035504070c084dc3bc6e6368656e31153013060355040a0c0c4772c3b6c39f652c20496e63310f300d060355040b0c06512022412220",
    ],
    [
      "CN=a\\=b\\<c\\>\\;d\\\\e,STREET=Weg 1,UID=a1,DC=example,DC=org",
      "306731133011060a0992268993f22c64011916036f726731173015060a0992268993f22c64011916076578616d706c6531123010060a0992268993f22c6401010c026131310e300c06035504090c0557656720313113301106035504030c0a613d623c633e3b645c65",
    ],
    [
      "CN=\\#x,2.5.4.5=#13023737,1.2.840.113549.1.9.1=#160d61406578616d706c652e6f7267",
      "3038311c301a06092a864886f70d010901160d61406578616d706c652e6f7267310b3009060355040513023737310b300906035504030c022378",
    ],
    [
      "CN=two,CN=c+O=b+OU=a",
      "302e311e300806035504030c01633008060355040a0c01623008060355040b0c0161310c300a06035504030c0374776f",
    ],
    ["CN=\\ lead and trail\\ ", "301b3119301706035504030c10206c65616420616e6420747261696c20"],
  ])("%s", (text, name) => {
    const before = ["020101", "3000", "3000", "3000"];
    for (const version of ["a003020102", ""]) {
      const certificate = sequence(sequence(version, ...before, name));
      expect(subjectOf(Buffer.from(certificate, "hex"))).toBe(text);
    }
  });
});

function sequence(...values: readonly string[]): string {
  const content = values.join("");
  return `3082${(content.length / 2).toString(16).padStart(4, "0")}${content}`;
}

describe("ssl.principal.mapping.rules", () => {
  const KAFKAS =
    "RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/, RULE:^CN=(.*?),OU=(.*?),O=(.*?),L=(.*?),ST=(.*?),C=(.*?)$/$1@$2/L,RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/L,DEFAULT";

  it.each([
    ["DEFAULT", "CN=a,O=b", "CN=a,O=b"],
    [KAFKAS, "CN=serviceuser,OU=ServiceUsers,O=Unknown,L=Unknown,ST=Unknown,C=Unknown", "serviceuser"],
    [KAFKAS, "CN=adminUser,OU=Admin,O=Unknown,L=Unknown,ST=Unknown,C=Unknown", "adminuser@admin"],
    [KAFKAS, "O=x,cn=Duke.1", "duke.1"],
    [KAFKAS, "O=x", "O=x"],
    ["RULE:^CN=([^,]+),.*$/$1-$2-$12/U", "CN=a,O=b", "A-$2-A2"],
    ["RULE:O=a\\/b/x\\/\\$1/", "O=a/b", "x/$1"],
    ["RULE:(?i)cn=(.*)/$1/", "CN=a", "a"],
    ["RULE:CN=a/x/", "CN=ab", undefined],
  ])("%s maps %s to the user %s", (rules, name, user) => expect(parsePrincipalRules(rules)(name)).toBe(user));

  it.each(["RULE:a/b", "default", "RULE:a/b/X", "RULE:(/b/", "DEFAULT DEFAULT"])("rejects %s", (rules) => {
    expect(() => parsePrincipalRules(rules)).toThrow(/^ssl.principal.mapping.rules: /);
  });
});
