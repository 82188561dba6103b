import { describe, expect, it } from "vitest";
import { readConfig } from "./load.ts";
import { registryOverride } from "./schema-registry.ts";

function read(listener: string, ...others: string[]) {
  const overrides = [`chronik.schema.registry.listener=${listener}`, ...others];
  const { config, ...found } = readConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: "/" });
  return { registry: config?.schemaRegistry, problems: found.problems.join("\n"), warnings: found.warnings.join("\n") };
}

const SCRAM = "sasl.enabled.mechanisms=SCRAM-SHA-256";
const NO_TLS = "chronik.schema.registry.ssl=false";

describe("the settings of the schema registry", () => {
  it.each([
    ["auto", "127.0.0.1", 8081],
    ["9000", "127.0.0.1", 9000],
    [":9000", "", 9000],
    ["[::1]:0", "::1", 0],
  ])("reads the address %s", (text, host, port) => {
    expect(read(text).registry).toMatchObject({ address: { host, port }, isPortOptional: text === "auto" });
  });

  it("is off if empty, and rejects other text", () => {
    expect(read("").registry).toBeNull();
    expect(read("http://localhost:8081").problems).toContain("is not host:port, a port, or auto");
    expect(read("auto", "chronik.schema.registry.tls=true").problems).toContain("chronik.schema.registry.ssl");
  });

  it("gives further nodes on a host their own ports", () => {
    expect(registryOverride(read("0.0.0.0:8081").registry!, 10)).toMatch(/=0\.0\.0\.0:8091$/);
    expect(registryOverride(read("auto").registry!, 10)).toMatch(/=127\.0\.0\.1:0$/);
  });

  it("warns if it is open to other hosts", () => {
    expect(read("auto").warnings).toBe("");
    expect(read("0.0.0.0:8081").warnings).toContain("does not authenticate its clients");
  });

  it("requires credentials if any listener does", () => {
    const sasl = read(":8081", "listeners=PLAINTEXT://:9092,SASL_PLAINTEXT://:9093", SCRAM);
    expect(sasl.registry).toMatchObject({ allowsAnonymous: false, saslListener: "SASL_PLAINTEXT" });
    expect(sasl.warnings).toContain("receives passwords and tokens without encryption");
    const certificates = read("auto", "listeners=SSL://:9092", "ssl.client.auth=required", NO_TLS);
    expect(certificates.registry).toMatchObject({ allowsAnonymous: false });
    expect(certificates.warnings).toContain("rejects all clients");
  });

  it.each([
    ["SASL_SSL://:9092", "sasl_ssl"],
    ["SSL://:9092,SASL_SSL://:9093", "sasl_ssl"],
    ["SSL://:9092,SASL_PLAINTEXT://:9093", "ssl"],
    ["SSL://:9092", "ssl"],
    ["SSL://:9092,PLAINTEXT://localhost:9093", "ssl"],
    ["SSL://:9092,PLAINTEXT://:9093", undefined],
    ["SASL_PLAINTEXT://:9092", undefined],
  ])("with the listeners %s, inherits the certificate of %s", (listeners, source) => {
    const names = listeners.toLowerCase().match(/\w*ssl/g) ?? [];
    const stores = names.map((name) => `listener.name.${name}.ssl.keystore.location=${name}`);
    const { registry } = read(":8081", `listeners=${listeners}`, SCRAM, ...stores);
    expect(registry!.security?.settings.get("ssl.keystore.location")).toBe(source);
  });

  it("requires a client certificate by default only if its listener does, and has its own overrides", () => {
    const settingsWith = (...more: string[]) =>
      Object.fromEntries(read(":8081", "listeners=SASL_SSL://:9092", SCRAM, ...more).registry!.security!.settings);
    expect(settingsWith("ssl.client.auth=required")).toEqual({});
    expect(settingsWith("listener.name.sasl_ssl.ssl.client.auth=required")).toEqual({ "ssl.client.auth": "required" });
    const stores = ["sasl_ssl", "registry"].map((name) => `listener.name.${name}.ssl.keystore.location=${name}`);
    expect(settingsWith(...stores)).toEqual({ "ssl.keystore.location": "registry" });
  });

  it.each([
    [[], "SASL_SSL", "SSL"],
    [["chronik.schema.registry.ssl=true"], "SASL_SSL", "SSL"],
    [["listener.name.ssl.ssl.truststore.location=other"], "SASL_SSL", "SASL_SSL"],
    [["listener.name.registry.ssl.truststore.location=ca"], "SASL_SSL", undefined],
    [["listener.name.registry.ssl.keystore.location=own"], undefined, "SSL"],
  ])("with %j, follows the keystore of %s and the truststore of %s", (more, keystore, truststore) => {
    const stores = ["ssl.keystore.location=node", "ssl.truststore.location=ca", "ssl.client.auth=required"];
    const { follows } = read(":8081", "listeners=SSL://:9092,SASL_SSL://:9093", SCRAM, ...stores, ...more).registry!;
    expect([follows!.get("ssl.key.password"), follows!.get("ssl.truststore.location")]).toEqual([keystore, truststore]);
  });

  it("takes the passwords of TLS clients in clear text only on loopback", () => {
    const settings = ["listeners=SASL_SSL://:9092", SCRAM, NO_TLS];
    expect(read(":8081", ...settings).problems).toContain("must not cross the network without it");
    expect(read("8081", ...settings)).toMatchObject({ registry: { security: null }, problems: "", warnings: "" });
  });

  it("warns if locking a client out of Kafka could leave it in the registry", () => {
    const tls = ["chronik.schema.registry.ssl=true", "listeners=SSL://:9092", "ssl.client.auth=required"];
    const rules = "ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/";
    expect(read("auto", ...tls, rules).warnings).toBe("");
    expect(read("auto", ...tls, `listener.name.ssl.${rules}`).warnings).toContain("a deny ACL can miss them");
    const both = [tls[0]!, "listeners=SASL_SSL://:9092", SCRAM, "listener.name.sasl_ssl.ssl.client.auth=required"];
    const chosen = "chronik.schema.registry.sasl.listener.name=SASL_SSL";
    expect(read("auto", ...both).problems).toContain(`client.auth=required, or allow that with ${chosen}`);
    expect(read("auto", ...both, chosen).problems).toBe("");
    expect(read("auto", ...both, chosen).warnings).toContain("without the certificate that the listener requires");
    expect(read("auto", ...both, "listener.name.registry.ssl.client.auth=required").warnings).toBe("");
  });

  it("does not choose among several SASL listeners", () => {
    const two = ["listeners=SASL_SSL://:9092,SASL_PLAINTEXT://:9093", SCRAM];
    expect(read("auto", ...two).problems).toContain("must name one of the SASL listeners (SASL_SSL, SASL_PLAINTEXT)");
    const { registry } = read("auto", ...two, "chronik.schema.registry.sasl.listener.name=sasl_ssl");
    expect(registry?.saslListener).toBe("SASL_SSL");
  });
});
