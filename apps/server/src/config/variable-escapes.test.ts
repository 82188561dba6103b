import { describe, expect, it } from "vitest";
import { readEnvironment } from "./environment.ts";

const { raw } = String;
const RULES = "KAFKA_SSL_PRINCIPAL_MAPPING_RULES";
const PASSWORD = "KAFKA_SSL_KEY_PASSWORD";
const JAAS = "KAFKA_LISTENER_NAME_APP_PLAIN_SASL_JAAS_CONFIG";

function read(variable: string, text: string) {
  const warnings: string[] = [];
  const [setting] = readEnvironment({ [variable]: text }, (warning) => warnings.push(warning));
  return { value: setting!.value, warnings };
}

describe("backslashes in a variable", () => {
  it.each([
    [RULES, raw`RULE:^CN=[\\s]*(\\w+)$/\$1/`, raw`RULE:^CN=[\s]*(\w+)$/$1/`],
    ["KAFKA_SSL_KEYSTORE_KEY", "a\\nb\nc", "a\nb\nc"],
    ["KAFKA_BROKER_RACK", "\\u00e4\\:1", "ä:1"],
    [JAAS, 'M required \\\r\n   user_a="b" \\ user_c="d";\n', 'M required user_a="b"  user_c="d";\n'],
    [JAAS, raw`M required user_a=\"b\";`, 'M required user_a="b";'],
  ])("are escapes in %s=%j", (variable, text, value) => {
    expect(read(variable, text)).toEqual({ value, warnings: [] });
  });

  it.each([
    ["KAFKA_LOG_DIRS", raw`C:\temp\new`],
    ["KAFKA_SSL_KEYSTORE_LOCATION", raw`\\files\tls\node.pem`],
    ["KAFKA_CHRONIK_CLUSTER_SECRET", raw`a\\b\n`],
    ["KAFKA_DELEGATION_TOKEN_SECRET_KEY", raw`a\\b`],
  ])("are kept in %s", (variable, value) => expect(read(variable, value)).toEqual({ value, warnings: [] }));

  it.each([
    [RULES, raw`RULE:^CN=\s*(.+)\.example$/$1/`],
    [PASSWORD, raw`hush\x`],
    [PASSWORD, raw`hush\tx`],
    [PASSWORD, "hush\\"],
    [JAAS, raw`M required user_a="hush\\x";`],
    [JAAS, raw`M required user_a="hush\"x";`],
  ])("are kept with a warning if unescaping would corrupt %s=%s", (variable, value) => {
    const { warnings, ...rest } = read(variable, value);
    expect(rest).toEqual({ value });
    expect(warnings).toEqual([expect.stringContaining(`${variable}: the backslashes are kept`)]);
    expect(warnings[0]).not.toContain("hush");
  });

  it.each([
    [PASSWORD, raw`a\\n`, raw`a\n`],
    [RULES, raw`RULE:O=a\\,b/x/`, raw`RULE:O=a\,b/x/`],
    [JAAS, raw`M required user_a="b\\\\c";`, raw`M required user_a="b\\c";`],
  ])("are escapes with a warning if %s=%s is ambiguous", (variable, text, value) => {
    expect(read(variable, text)).toEqual({ value, warnings: [expect.stringContaining("stands for one backslash")] });
  });
});
