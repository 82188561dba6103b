/** How users and their programs reach one of the two clusters: over TLS, with SCRAM. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import kafkajs from "kafkajs";
import { findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import { Cluster, readCommandConfig } from "../../../packages/client/src/index.ts";

export const MECHANISM = "SCRAM-SHA-512";
export const LOGIN_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";

export interface User {
  readonly name: string;
  readonly password: string;
}

export class Site {
  readonly name: string;
  /** Holds the files of the programs that use this cluster. */
  readonly directory: string;
  /** Each as `host:port`. */
  readonly servers: readonly string[];
  /** The path of the CA's certificate. */
  readonly caFile: string;

  constructor(name: string, directory: string, servers: readonly string[], ca: string) {
    this.name = name;
    this.directory = directory;
    this.servers = servers;
    mkdirSync(directory, { recursive: true });
    this.caFile = this.writeFile("ca.pem", [ca]);
  }

  /** Returns the path of the file. */
  writeFile(name: string, lines: readonly string[]): string {
    const path = join(this.directory, name);
    writeFileSync(path, `${lines.join("\n")}\n`, { mode: 0o600 });
    return path;
  }

  /** Returns the settings of a Java client, each as name=value. */
  settings({ name, password }: User): string[] {
    return [
      `bootstrap.servers=${this.servers}`,
      "security.protocol=SASL_SSL",
      "ssl.truststore.type=PEM",
      `ssl.truststore.location=${this.caFile}`,
      `sasl.mechanism=${MECHANISM}`,
      `sasl.jaas.config=${LOGIN_MODULE} required username="${name}" password="${password}";`,
    ];
  }

  /** Returns the path of a file with {@link settings}. */
  configFile(user: User): string {
    return this.writeFile(`${user.name}.properties`, this.settings(user));
  }

  /** Returns a command of `chronik` for this cluster. Spaces separate the arguments. */
  command(user: User, words: string): string[] {
    return [...findChronik(undefined), ...words.split(" "), "--command-config", this.configFile(user)];
  }

  async connect(user: User): Promise<Cluster> {
    const { servers, settings } = await readCommandConfig(this.configFile(user));
    return new Cluster(servers!, settings);
  }

  kafkaJs({ name: username, password }: User): kafkajs.Kafka {
    return new kafkajs.Kafka({
      brokers: [...this.servers],
      ssl: { ca: readFileSync(this.caFile) },
      sasl: { mechanism: "scram-sha-512", username, password },
      connectionTimeout: 30_000,
      retry: { retries: 100, maxRetryTime: 2000 },
      logLevel: kafkajs.logLevel.NOTHING,
    });
  }
}
