import { describeNodeConfigs } from "@chronik/broker/internal";
import { describe, expect, it } from "vitest";
import { loadConfig } from "./load.ts";

function load(overrides: readonly string[], environment: Readonly<Record<string, string>> = {}) {
  return loadConfig({ file: undefined, environment, overrides, flags: [], workingDir: "/" });
}

const LISTENERS = [
  "listeners=SSL://:1,Inside.Two://:2,PLAINTEXT://:3",
  "listener.security.protocol.map=SSL:SSL,INSIDE.TWO:SASL_SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:SSL",
];

describe("listener settings", () => {
  it("apply to every listener, and a lowercase listener prefix takes precedence", () => {
    const { config, warnings } = load([
      ...LISTENERS,
      "ssl.keystore.location=/all",
      "listener.name.inside.two.ssl.keystore.location=/inside",
      "listener.name.inside.two.plain.sasl.jaas.config=users",
      "listener.name.controller.ssl.client.auth=required",
      "connections.max.reauth.ms=1000",
      "sasl.enabled.mechanisms=PLAIN",
    ]);
    const all = [
      ["ssl.keystore.location", "/all"],
      ["connections.max.reauth.ms", "1000"],
      ["sasl.enabled.mechanisms", "PLAIN"],
    ] as const;
    expect(warnings).toEqual([]);
    expect(config.clientListeners.map(({ security }) => security)).toEqual([
      { protocol: "SSL", settings: new Map(all) },
      {
        protocol: "SASL_SSL",
        settings: new Map([...all, ["ssl.keystore.location", "/inside"], ["plain.sasl.jaas.config", "users"]]),
      },
      { protocol: "PLAINTEXT", settings: new Map(all) },
    ]);
    expect(config.raftSecurity).toEqual({
      protocol: "SSL",
      settings: new Map([...all, ["ssl.client.auth", "required"]]),
    });
  });

  it("are described without secrets, and secrets never reach the broker", () => {
    const secrets = [
      "ssl.keystore.password",
      "listener.name.ssl.ssl.key.password",
      "listener.name.inside.two.plain.sasl.jaas.config",
    ];
    const { config } = load([...LISTENERS, ...secrets.map((name) => `${name}=geheim`), "ssl.keystore.location=/shown"]);
    const described = describeNodeConfigs(config.broker.nodeConfigs);
    for (const name of secrets) {
      const one = described.find((each) => each.name === name);
      expect(one).toMatchObject({ value: null, sensitive: true, source: 4 });
    }
    expect(described.find(({ name }) => name === "ssl.keystore.location")).toMatchObject({ value: "/shown" });
    expect(JSON.stringify([described, ...config.broker.nodeConfigs])).not.toContain("geheim");
  });
});

it("another program's variable does not prevent startup", () => {
  const environment = {
    KAFKA_SSL_CLIENT_AUTH: "maybe",
    KAFKA_SSL_KEYSTORE_LOCATION: "/not/there",
    KAFKA_SASL_LOGIN_CALLBACK_HANDLER_CLASS: "org.example.Handler",
  };
  expect(load([], environment).warnings).toEqual([
    expect.stringMatching(/^KAFKA_SASL_LOGIN_CALLBACK_HANDLER_CLASS: .* has no effect: /),
    expect.stringMatching(
      /^KAFKA_SSL_CLIENT_AUTH: ssl.client.auth=maybe must be none or requested or required; it has no effect$/,
    ),
  ]);
});
