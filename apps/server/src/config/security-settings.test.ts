import { describe, expect, it } from "vitest";
import { checkNoListenerIsWeakened } from "../commands/supervisor/node-command.ts";
import { startNode } from "../embedded/start.ts";
import { type ConfigSources, readConfig } from "./load.ts";

const SECURED = [
  "listeners=TLS://:1,APP://:2,OPEN_HOST://:3",
  "listener.security.protocol.map=TLS:SSL,APP:SASL_SSL,OPEN_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT",
  "sasl.enabled.mechanisms=PLAIN,OAUTHBEARER",
];

function read(sources: Partial<ConfigSources>) {
  return readConfig({ file: undefined, environment: {}, overrides: [], flags: [], workingDir: "/", ...sources });
}

const withSetting = (...settings: string[]) => read({ overrides: [...SECURED, ...settings] });

function withVariable(assignment: string, overrides = SECURED) {
  const [, name, value] = /^(\w+)=(.*)$/.exec(assignment)!;
  return read({ overrides, environment: { [name!]: value } });
}

describe("a security setting prevents startup", () => {
  it.each([
    ["listener.name.tls.ssl.client.auth=REQUIRED", "must be none or requested or required"],
    ['listener.name.tls.ssl.client.auth="required"', "the quotes are part of the value"],
    ["listener.name.tls.ssl.client.auth=", "(empty) must be none"],
    ["listener.name.app.plain.connections.max.reauth.ms=1h", "must be an integer"],
    ["oauthbearer.sasl.oauthbearer.allow.unverified.issuer=yes", "must be true or false"],
    ["listener.security.protocol.map=TLS:SSL,APP:SSL,OPEN_HOST:SSL,TLS:PLAINTEXT", "TLS is mapped to both"],
  ])("if it is invalid: %s", (setting, problem) => {
    expect(withSetting(setting).problems).toEqual([expect.stringContaining(problem)]);
  });

  it.each([
    ["ssl.client.aut=required", "did you mean ssl.client.auth?"],
    ["ssl.client.authentication=required", "did you mean ssl.client.auth?"],
    ["SSL.CLIENT.AUTH=required", "did you mean ssl.client.auth?"],
    ["KAFKA_SSL_CLIENT_AUTH=required", "did you mean ssl.client.auth?"],
    ["tls.ssl.client.auth=required", "did you mean ssl.client.auth?"],
    ["app.sasl.enabled.mechanisms=PLAIN", "did you mean sasl.enabled.mechanisms?"],
    ["ssl.enabled=true", "correct the name or remove it"],
    ["authorizer.class=x", "did you mean authorizer.class.name?"],
    ["superusers=User:a", "did you mean super.users?"],
    ["cluster.secret=0123456789abcdef", "did you mean chronik.cluster.secret?"],
    ["chronik.admin.tokn=0123456789abcdef", "did you mean chronik.admin.token?"],
    ["lisseners=SSL://:1", "did you mean listeners?"],
    ["listeners.security.protocol.map=A:SSL", "did you mean listener.security.protocol.map?"],
    ["max.connection.per.ip=5", "did you mean max.connections.per.ip?"],
    ["listener.name.tls.ssl.clientauth=required", "did you mean listener.name.<name>.ssl.client.auth?"],
    ["listener.tls.ssl.client.auth=required", "ssl.client.auth?"],
    ["listener.name.app.oauthbearer.sasl.oauthbearer.audience=kafka", "unknown security configuration"],
    ["OAUTHBEARER.sasl.oauthbearer.expected.audience=kafka", "unknown security configuration"],
    ["listener.security.protocol.map=TLS:SSL,APP:SASL_SSL,OPEN_HOST:SSL,CONTROLER:SSL", "did you mean CONTROLLER:SSL?"],
  ])("if it is misspelled: %s", (setting, problem) => {
    const { problems } = withSetting(setting);
    expect(problems).toEqual([expect.stringContaining(problem)]);
    expect(problems[0]).not.toContain("0123456789abcdef");
  });

  it.each([
    ["listener.name.ssl.ssl.client.auth=required", "no such listener; use one of the prefixes listener.name.tls.*"],
    ["listener.name.TLS.ssl.client.auth=required", "no such listener"],
    ["listener.name.admin.ssl.keystore.location=/k", "set chronik.admin.ssl=true"],
    ["listener.name.open_host.ssl.client.auth=required", "OPEN_HOST is PLAINTEXT and does not use TLS"],
    ["listener.name.controller.ssl.truststore.location=/t", "CONTROLLER is PLAINTEXT and does not use TLS"],
    ["listener.name.tls.plain.sasl.jaas.config=users", "TLS is SSL and does not use SASL"],
    ["listener.name.app.sasl.jaas.config=users", "needs a mechanism prefix"],
    ["listener.name.app.OAUTHBEARER.sasl.oauthbearer.expected.audience=kafka", "did you mean oauthbearer?"],
    ["listener.name.app.plain.sasl.oauthbearer.expected.audience=kafka", "only to the mechanism oauthbearer"],
    ["listener.name.app.plain.ssl.client.auth=required", "cannot be set per mechanism"],
    ["plain.sasl.enabled.mechanisms=PLAIN", "cannot be set per mechanism"],
    ["listener.name.app.super.users=User:a", "super.users cannot be set per listener"],
    ["security.protocol=SASL_PLAINTEXT", "is a client setting, and no listener uses SASL_PLAINTEXT"],
  ])("if it is misplaced: %s", (setting, problem) => {
    expect(withSetting(setting).problems).toEqual([expect.stringContaining(problem)]);
  });

  it("if it asks the admin listener for client certificates", () => {
    const { problems } = withSetting("chronik.admin.ssl=true", "listener.name.admin.ssl.client.auth=required");
    expect(problems).toEqual([expect.stringContaining("does not verify client certificates")]);
  });

  it.each([
    ["KAFKA_SSL_CLIENT_AUTH=REQUIRED", "must be none or requested or required"],
    ["KAFKA_LISTENER_NAME_TLS_SSL_CLIENT_AUTH=REQUIRED", "must be none or requested or required"],
    ["KAFKA_TLS_CLIENT_AUTHENTICATION=required", "did you mean KAFKA_SSL_CLIENT_AUTH"],
    ["KAFKA_SSL_TRUSTSTORE_LOCATON=/t", "did you mean KAFKA_SSL_TRUSTSTORE_LOCATION"],
    ["KAFKA_AUTHORIZER_CLASSNAME=x", "did you mean KAFKA_AUTHORIZER_CLASS_NAME"],
    ["KAFKA_CFG_SUPER_USER=User:a", "did you mean KAFKA_SUPER_USERS"],
    ["KAFKA_LISTENER_SECURITY_PROTOCOL=SSL", "did you mean KAFKA_LISTENER_SECURITY_PROTOCOL_MAP"],
    ["KAFKA_LISTENER_NAME_OPEN_HOST_SSL_CLIENT_AUTH=required", "KAFKA_LISTENER_NAME_OPEN__HOST_*"],
    ["KAFKA_SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS=org.example.Validator", "is not supported"],
    ["KAFKA_DELEGATION_TOKEN_MAX_LIFETIME_MS=1h", "must be an integer"],
    ["CHRONIK_CLUSTER_SECRET=0123456789abcdef", "rename it to KAFKA_CHRONIK_CLUSTER_SECRET"],
  ])("if it comes from a variable: %s", (assignment, problem) => {
    expect(withVariable(assignment).problems).toEqual([expect.stringContaining(problem)]);
  });

  it("if it comes from the options of startNode", async () => {
    await expect(startNode({ configs: { "authoriser.class.name": "x" } })).rejects.toThrow(/authorizer.class.name\?/);
  });
});

describe("startup is not prevented", () => {
  it.each(
    `KAFKA_PORT=tcp://10.0.0.1:9092 KAFKA_SSL_PORT=tcp://10.0.0.1:9093 KAFKA_SSL_SERVICE_HOST=10.0.0.1 KAFKA_OPTS=-Dx=y
    KAFKA_SECURITY_PROTOCOL=SASL_PLAINTEXT KAFKA_SASL_PROTOCOL=SASL_SSL KAFKA_SASL_MECHANISM=PLAIN KAFKA_SASL_MECHANISMS=PLAIN
    KAFKA_SASL_USERNAME=a KAFKA_SASL_PASSWORD=b KAFKA_SASL_ENABLED=true KAFKA_SSL=true KAFKA_SSL_ENABLED=true
    KAFKA_SSL_CA_LOCATION=/ca KAFKA_SSL_KEY_LOCATION=/k KAFKA_SSL_CLIENT_CERT=/c KAFKA_SSL_CLIENT_KEY=/k
    KAFKA_TLS_CLIENT_AUTH_CERT=/c KAFKA_SSL_TRUSTSTORE_PATH=/t
    KAFKA_SASL_LOGIN_CALLBACK_HANDLER_CLASS=org.example.Handler KAFKA_SASL_LOGIN_READ_TIMEOUT_MS=5s
    KAFKA_PRODUCER_SASL_JAAS_CONFIG=x KAFKA_CLUSTERS_0_PROPERTIES_SASL_JAAS_CONFIG=x KAFKA_REST_SSL_CLIENT_AUTH=true
    KAFKA_REST_LISTENERS=http://:8082 KAFKA_UI_LISTENERS=x KAFKA_LISTENER_CONCURRENCY=3 KAFKA_LISTENER_IP=10.0.0.1
    KAFKA_LISTENER_SSL_PORT=9093 KAFKA_CLIENT_USERS=a KAFKA_CLUSTER_SECRET=x KAFKA_SUPER_USER_PASSWORD=x
    CHRONIK_ADMIN_PORT=tcp://10.0.0.1:9292 CHRONIK_COMMAND_CONFIG=/c`.split(/\s+/),
  )("by a variable of another program: %s", (assignment) => {
    expect(withVariable(assignment).problems).toEqual([]);
    expect(withVariable(assignment, []).problems).toEqual([]);
  });

  it.each(["KAFKA_SSL_KEYSTORE_FILENAME=k.p12", "KAFKA_TLS_TYPE=PEM"])(
    "by %s if the node has a keystore",
    (variable) => {
      expect(withVariable(variable, [...SECURED, "ssl.keystore.location=/node"]).problems).toEqual([]);
      expect(withVariable(variable, []).problems).toEqual([]);
    },
  );

  it("by a variable that resembles a setting that the node does not use or already has", () => {
    const variable = "KAFKA_SSL_TRUST_STORE_LOCATION=/client";
    expect(withVariable(variable, []).problems).toEqual([]);
    expect(withVariable(variable, [...SECURED, "ssl.truststore.location=/node"]).problems).toEqual([]);
    const secret = "0123456789abcdef";
    expect(withVariable(`CHRONIK_ADMIN_TOKEN=${secret}`, [`chronik.admin.token=${secret}`]).problems).toEqual([]);
  });

  it.each([
    "security.protocol=SASL_SSL",
    "sasl.mechanism=PLAIN",
    "cruise.control.metrics.reporter.ssl.keystore.location=/k",
    "confluent.metrics.reporter.sasl.jaas.config=x",
    "producer.ssl.truststore.location=/t",
    "advertised.listener=TLS://a:1",
    "listener.name.tls.num.network.threads=4",
    "listener.name.controller.max.connections=10",
    "listener.name.open_host.ssl.client.auth=none",
    "listener.name.app.scram-sha-512.sasl.jaas.config=x",
    "listener.name.app.gssapi.sasl.jaas.config=x",
  ])("by a harmless line of an Apache Kafka file, which gets a warning: %s", (setting) => {
    const name = setting.split("=")[0]!;
    expect(withSetting(setting)).toMatchObject({ problems: [], warnings: [expect.stringContaining(name)] });
  });

  it.each([
    [["ssl.client.auth=required"], "no listener uses TLS"],
    [["ssl.client.auth=required", "listeners=SASL_SSL://:1"], "has no effect on SASL_SSL listeners"],
    [["sasl.enabled.mechanisms=PLAIN"], "no listener uses SASL"],
  ])("by a default that no listener uses, which gets a warning: %j", (overrides, warning) => {
    expect(read({ overrides })).toMatchObject({ problems: [], warnings: [expect.stringContaining(warning)] });
  });
});

describe("a port flag never weakens a listener", () => {
  it("--port keeps the protocol and the prefixed settings", () => {
    const overrides = [
      "listeners=App://127.0.0.1:1",
      "listener.security.protocol.map=APP:SASL_SSL,CONTROLLER:PLAINTEXT",
      "listener.name.app.ssl.client.auth=required",
    ];
    expect(read({ overrides, ports: { port: "7" } }).config?.clientListeners).toMatchObject([
      { bind: { port: 7 }, security: { protocol: "SASL_SSL", settings: new Map([["ssl.client.auth", "required"]]) } },
    ]);
  });

  it("--port is rejected if one of several listeners is secured", () => {
    const { problems } = read({ overrides: SECURED, ports: { port: "7" } });
    expect(problems).toEqual([expect.stringMatching(/^--port: cannot replace the listeners TLS, APP, OPEN_HOST/)]);
  });

  it("--raft-port keeps the interface", () => {
    const overrides = ["listeners=PLAINTEXT://:1,CONTROLLER://[::1]:2"];
    expect(read({ overrides, ports: { raftPort: "7" } }).config?.raftListener).toEqual({ host: "::1", port: 7 });
  });

  it("chronik cluster does not replace a secured listener", () => {
    const check = (environment: Record<string, string>) => () => checkNoListenerIsWeakened(undefined, environment);
    expect(check({ KAFKA_LISTENERS: "SASL_SSL://:1" })).toThrow("would replace the SASL_SSL listener");
    expect(check({ KAFKA_LISTENERS: "PLAINTEXT://:1" })).not.toThrow();
    expect(check({ KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "PLAINTEXT:SSL,CONTROLLER:SSL" })).not.toThrow();
  });
});
