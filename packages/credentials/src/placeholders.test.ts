// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the tests are about such strings.
import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import { hasPlaceholder, placeholderProblem } from "./placeholders.ts";

it.each([
  "${SECRET}",
  "${pw}",
  "${env:CONTROLLER_PASSWORD}",
  "${file:/run/secrets.properties:controller}",
  "${ADMIN_PASSWORD:-changeme}",
  "${var.password}",
  "${db-pw}",
  '"${PW}"',
  "${{ secrets.KAFKA }}",
  "{{password}}",
  "{{ .Values.auth.password | quote }}",
  "$(KAFKA_PASSWORD)",
  "$(cat /run/secrets/kafka)",
  "$KAFKA_PASSWORD",
  "$env:Password",
  "%KAFKA_PASSWORD%",
  "@KAFKA_PASSWORD@",
  "__KAFKA_PASSWORD__",
  "#{Kafka.Password}",
  "%{hiera_key}",
  "%(password)s",
  "<%= @password %>",
  "((kafka-password))",
  "<your password here>",
  "<path:secret/data/kafka#password>",
  "prod-${CLUSTER_SECRET}-1",
  "prod-${env:X}",
  "prod-{{ secret }}",
])("detects %s", (text) => expect(hasPlaceholder(text)).toBe(true));

it.each([
  "pa$$word",
  "$uper_secret",
  "$ECRET123",
  "$2b$12$abcdefghijk",
  "x${y",
  "a${9}b",
  "{a}{b}",
  "q{{7}}z",
  "<3you>",
])("accepts %s", (text) => expect(hasPlaceholder(text)).toBe(false));

// With quadratic backtracking, each of these takes far longer than the test's timeout.
it.each([
  ["<path:", "#"],
  ["${a", "-"],
])("checks %s followed by many %s in linear time", (start, filler) => {
  expect(hasPlaceholder(start + filler.repeat(500_000))).toBe(false);
  expect(hasPlaceholder(`${start}a${filler.repeat(500_000)}`)).toBe(false);
});

it("accepts generated passwords of all printable characters", () => {
  const passwords = Array.from({ length: 50_000 }, (_, seed) => {
    const bytes = createHash("sha256").update(String(seed)).digest();
    return String.fromCharCode(...bytes.subarray(0, 12 + (seed % 21)).map((byte) => 33 + (byte % 94)));
  });
  expect(passwords.filter((password) => /\$\{.*\}/.test(password)).length).toBeGreaterThan(3);
  expect(passwords.filter(hasPlaceholder)).toEqual([]);
});

it("checks the secret options of a login module, and names the option but not its value", () => {
  const problem = (options: string) => placeholderProblem("plain.sasl.jaas.config", `x.Module required ${options};`);
  for (const option of ["password", "user_alice", "clientSecret", "ssl.truststore.password"]) {
    expect(problem(`a="b" ${option}="$MY_VALUE"`)).toMatch(`the option ${option} has an unresolved placeholder`);
    expect(problem(`${option}="$MY_VALUE"`)).not.toContain("MY_VALUE");
  }
  expect(problem("password=${MY_VALUE}")).toContain("unresolved placeholder");
  expect(problem('user_a="x${" user_b="MY_VALUE}" scope="${SOME_SCOPE}"')).toBeUndefined();
});
