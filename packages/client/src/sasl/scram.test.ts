import { describe, expect, it } from "vitest";
import { scramExchange } from "./scram.ts";

const RFC_5802 = {
  hash: "sha1",
  first: "n,,n=user,r=fyko+d2lbbFgONRv9qkxdawL",
  challenge: "r=fyko+d2lbbFgONRv9qkxdawL3rfcNHYJY1ZVvWVs7j,s=QSXCR+Q6sek8bf92,i=4096",
  final: "c=biws,r=fyko+d2lbbFgONRv9qkxdawL3rfcNHYJY1ZVvWVs7j,p=v0X8v3Bz2T0CJGbJQyF0X+HI4Ts=",
  verdict: "v=rmF9pqV8S7suAoZWja4dJRkFsKQ=",
};
const RFC_7677 = {
  hash: "sha256",
  first: "n,,n=user,r=rOprNGfwEbeRWgbNEkqO",
  challenge: "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096",
  final: "c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=",
  verdict: "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=",
};

/** Returns the client's messages, given the server's responses. */
function messagesTo(responses: readonly string[], { hash, first }: typeof RFC_5802, username = "user"): string[] {
  const exchange = scramExchange({ hash, username, password: "pencil", nonce: first.split("r=")[1]! });
  const sent: string[] = [];
  let step = exchange.next();
  for (const response of responses) {
    if (step.done) break;
    sent.push(Buffer.from(step.value).toString());
    step = exchange.next(Buffer.from(response));
  }
  expect(step.done).toBe(true);
  return sent;
}

describe("SCRAM", () => {
  it.each([
    ["RFC 5802", RFC_5802],
    ["RFC 7677", RFC_7677],
  ])("reproduces the example of %s and verifies the server", (_, example) => {
    expect(messagesTo([example.challenge, example.verdict], example)).toEqual([example.first, example.final]);
  });

  it("escapes separators in usernames", () => {
    expect(() => messagesTo(["x"], RFC_7677, "a=b,c")).toThrow("the broker sent an invalid SCRAM message");
    const exchange = scramExchange({ hash: "sha256", username: "a=b,c", password: "x", nonce: "n", isToken: true });
    expect(Buffer.from(exchange.next().value!).toString()).toBe("n,,n=a=3Db=2Cc,r=n,tokenauth=true");
  });

  it.each([
    ["a wrong signature", RFC_7677.challenge, RFC_5802.verdict, /server signature is invalid/],
    ["no signature", RFC_7677.challenge, "e=other-error", /signature is invalid/],
    ["another client's nonce", RFC_5802.challenge, "", /nonce does not extend/],
    ["the client's nonce alone", "r=rOprNGfwEbeRWgbNEkqO,s=W22ZaJ0S,i=4096", "", /nonce does not extend/],
    ["too few iterations", RFC_7677.challenge.replace("4096", "1"), "", /requested 1 iterations/],
    ["no iterations", RFC_7677.challenge.replace("4096", ""), "", /invalid SCRAM message/],
  ])("rejects a server with %s", (_, challenge, verdict, words) => {
    expect(() => messagesTo([challenge, verdict], RFC_7677)).toThrow(words);
  });
});
