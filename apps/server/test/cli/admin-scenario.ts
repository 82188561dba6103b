/**
 * Runs every administrative command against one secured broker. `admin-commands.test.ts` runs it against Chronik, and
 * `npm run verify clients -- admin` against Apache Kafka.
 */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Kafka, logLevel, Partitioners, type Producer } from "kafkajs";

export const ADMIN_USER = "SCRAM-SHA-256=[name=admin,password=admin-secret]";

/** The settings that the broker needs besides a SASL_PLAINTEXT listener, node id 1 and {@link ADMIN_USER}. */
export const BROKER_SETTINGS = {
  "sasl.enabled.mechanisms": "SCRAM-SHA-256",
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "delegation.token.secret.key": "a-key-for-this-test",
  "transaction.state.log.num.partitions": "1",
};

type Row = Record<string, unknown>;

/** Runs `chronik` with these arguments. Resolves to its output lines, or rejects with its error message. */
export type RunChronik = (words: readonly string[]) => Promise<readonly string[]>;

export class AdminSession {
  readonly #run: RunChronik;
  readonly #address: string;
  readonly #directory: string;

  constructor(run: RunChronik, address: string, directory: string) {
    this.#run = run;
    this.#address = address;
    this.#directory = directory;
  }

  /** @param login `user:password` */
  async text(line: string, login = "admin:admin-secret"): Promise<string> {
    const [username, password] = login.split(":");
    const file = join(this.#directory, "client.properties");
    const module = "org.apache.kafka.common.security.scram.ScramLoginModule";
    const jaas = `sasl.jaas.config=${module} required username="${username}" password="${password}";`;
    writeFileSync(file, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256\n${jaas}\n`);
    return (await this.#run([...line.split(" "), "-b", this.#address, "--command-config", file])).join("\n");
  }

  async rows(line: string, login?: string): Promise<Row[]> {
    const text = await this.text(`${line} --json`, login);
    return text === "" ? [] : text.split("\n").map((each) => JSON.parse(each));
  }

  /** Asserts that the command prints these objects, which may have more fields. */
  async prints(line: string, expected: readonly Row[], login?: string): Promise<void> {
    const actual = (await this.rows(line, login)).map((row, index) =>
      Object.fromEntries(Object.keys(expected[index] ?? row).map((name) => [name, row[name]])),
    );
    assert.deepEqual({ line, rows: actual }, { line, rows: expected });
  }

  fails(line: string, message: RegExp, login?: string): Promise<void> {
    return assert.rejects(this.text(line, login), message);
  }

  async withProducer(transactionalId: string | null, work: (producer: Producer) => Promise<unknown>): Promise<void> {
    const sasl = { mechanism: "scram-sha-256", username: "admin", password: "admin-secret" } as const;
    const retry = { initialRetryTime: 20, retries: 15 };
    const producer = new Kafka({ brokers: [this.#address], sasl, retry, logLevel: logLevel.NOTHING }).producer({
      createPartitioner: Partitioners.DefaultPartitioner,
      ...(transactionalId !== null && { transactionalId, transactionTimeout: 600_000 }),
    });
    await producer.connect();
    await work(producer).finally(() => producer.disconnect());
  }
}

const results = (result: string, count = 1): Row[] => Array.from({ length: count }, () => ({ result }));

export const ADMIN_STEPS: Readonly<Record<string, (cli: AdminSession) => Promise<void>>> = {
  async users(cli) {
    const mechanisms = ["SCRAM-SHA-256", "SCRAM-SHA-512"];
    await cli.prints("users create ann --password one --iterations 5000", [{ mechanisms, result: "created" }]);
    await cli.fails("users create ann --password two", /already exists/);
    await cli.prints("users create ann --password two --if-not-exists", results("exists"));
    await cli.fails("users list", /User:ann may not describe the cluster/, "ann:one");
    await cli.fails("users update anne --password two", /does not exist/);
    await cli.prints("users update ann --password two", [{ mechanisms, result: "updated" }]);
    await cli.fails("users delete ann", /--yes/);
    await cli.fails("users delete ann anne --yes", /anne does not exist/);
    await cli.fails("users delete ann admin --yes", /authenticated as user admin/);
    await cli.prints("users delete ann --dry-run", results("wouldDelete"));
    await cli.prints("users delete ann --mechanism sha-512 --yes", results("deleted"));
    const credentials = [{ mechanism: "SCRAM-SHA-256", iterations: 5000 }];
    await cli.prints("users list", [{ user: "admin" }, { user: "ann", credentials }]);
    await cli.prints("topics list", [], "ann:two");
    await cli.prints("users delete ann --yes", results("deleted"));
    await cli.prints("users list", [{ user: "admin" }]);
  },

  async acls(cli) {
    const producer = "--principal ann --producer --topic sales.eu";
    await cli.prints(`acls create ${producer} --dry-run`, results("wouldCreate", 3));
    await cli.prints("acls list", []);
    await cli.prints(`acls create ${producer}`, results("created", 3));
    await cli.prints(`acls create ${producer}`, results("exists", 3));
    await cli.prints("acls create --principal user:bo --consumer --topic sales. --group g --prefixed", [
      { principal: "User:bo", operation: "READ", resourceType: "TOPIC", patternType: "PREFIXED" },
      { operation: "DESCRIBE", resourceType: "TOPIC" },
      { operation: "READ", resourceType: "GROUP", resourceName: "g" },
    ]);
    await cli.rows("acls create --principal * --deny --host 10.0.0.7 --operation All --topic *");
    const denial = { principal: "User:*", permission: "DENY", host: "10.0.0.7" };
    await cli.prints("acls list --topic sales.eu --operation read", [denial, { principal: "User:bo" }]);
    await cli.fails("acls create --principal bo --operation read --topic sales.*", /--prefixed/);
    await cli.fails("acls create --principal bo --operation write --group g", /WRITE does not apply to a group/);
    await cli.fails("acls create --principal bo --operation read --topic t --host app1", /not an IP address/);
    await cli.fails("acls delete --yes", /specify which ACLs/);
    await cli.fails("acls delete --topic sales. --yes", /no ACL matches/);
    await cli.fails("acls delete --topic sales.eu", /Delete 3 ACLs\?/);
    assert.match(await cli.text("acls delete --topic sales.eu --dry-run"), /User:ann +ALLOW +WRITE.*\nDry run/);
    await cli.prints(`acls delete ${producer} --yes`, results("deleted", 3));
    await cli.prints("acls delete --principal bo --yes", results("deleted", 3));
    await cli.prints("acls list", [denial]);
    const everySubject = { resourceType: "TOPIC", resourceName: "Subject:", patternType: "PREFIXED" };
    await cli.prints("acls create --principal bo --operation read --subject *", [everySubject]);
    await cli.prints("acls list --subject sales-value", [everySubject]);
    await cli.fails("acls create --principal bo --operation create --subject s", /CREATE does not apply to a subject/);
    await cli.prints("acls delete --subject * --yes", results("deleted", 1));
  },

  async tokens(cli) {
    const [token] = await cli.rows("tokens create --renewer ann --max-lifetime 2d");
    const tokenId = token!.tokenId;
    await cli.prints("tokens list", [{ tokenId, owner: "User:admin", renewers: ["User:ann"], hmac: undefined }]);
    await cli.prints("tokens list --show-hmac", [{ hmac: token!.hmac }]);
    await cli.prints(`tokens renew ${tokenId}`, results("renewed"));
    await cli.prints(`tokens expire ${tokenId} --dry-run`, [{ result: "wouldExpire", hmac: undefined }]);
    await cli.prints(`tokens expire ${tokenId} --yes`, results("expired"));
    await cli.prints("tokens list", []);
  },

  async quotas(cli) {
    await cli.prints("quotas set --user ann producer_byte_rate=10MiB request_percentage=12.5", results("set", 2));
    await cli.rows("quotas set --user ann --default-client-id consumer_byte_rate=1MB");
    await cli.rows("quotas set --default-ip connection_creation_rate=500");
    await cli.prints("quotas set --client-id app producer_byte_rate=1 --dry-run", results("wouldSet"));
    await cli.fails("quotas set --client-id app producer_rate=1 --dry-run", /INVALID_REQUEST/);
    await cli.fails("quotas set --client-id app producer_byte_rate=fast", /such as 500kB/);
    const combined = { user: "ann", clientId: null, value: 1_000_000 };
    await cli.prints("quotas list --user ann", [{ clientId: undefined, value: 10_485_760 }, { value: 12.5 }, combined]);
    await cli.fails("quotas delete --user ann consumer_byte_rate --yes", /user ann has no consumer_byte_rate/);
    await cli.prints("quotas delete --user ann --dry-run", results("wouldDelete", 2));
    await cli.prints("quotas delete --user ann --yes", results("deleted", 2));
    await cli.prints("quotas list", [{ ip: null, value: 500 }, combined]);
  },

  async configs(cli) {
    await cli.rows("topics create settings");
    for (const [source, resource, name] of [
      ["cluster", "--cluster", "log.cleaner.backoff.ms"],
      ["broker", "--broker 1", "log.cleaner.backoff.ms"],
      ["topic", "--topic settings", "max.message.bytes"],
      ["group", "--group billing", "consumer.session.timeout.ms"],
    ]) {
      await cli.fails(`configs set ${resource} ${name}=soon --dry-run`, /INVALID_/);
      await cli.prints(`configs set ${resource} ${name}=50000 --dry-run`, results("wouldSet"));
      await cli.fails(`configs delete ${resource} ${name} --yes`, /is not set dynamically/);
      await cli.prints(`configs set ${resource} ${name}=50000`, [{ configs: [name], result: "set" }]);
      await cli.prints(`configs delete ${resource} ${name} --dry-run`, results("wouldDelete"));
      await cli.prints(`configs describe ${resource} ${name}`, [{ name, value: "50000", source }]);
      await cli.prints(`configs delete ${resource} ${name} --yes`, results("deleted"));
      assert.doesNotMatch(await cli.text(`configs describe ${resource} ${name}`), /50000/);
    }
    assert.match(await cli.text("configs describe --broker 1"), /delegation.token.secret.key +static +\(hidden\)/);
    await cli.fails("configs describe --broker 7", /live brokers are 1/);
    await cli.fails("configs describe --cluster --topic settings", /exactly one of/);
  },

  async "partitions and trim"(cli) {
    await cli.rows("topics create events --partitions 2");
    const messages = [0, 0, 0, 1].map((partition) => ({ partition, value: "event" }));
    await cli.withProducer(null, (producer) => producer.send({ topic: "events", messages }));
    const listed = await cli.rows("partitions list events");
    assert.ok(listed.every(({ bytes }) => Number(bytes) > 0));
    await cli.prints("partitions list events", [{ leader: 1, replicas: [1], inSync: [1] }, { partition: 1 }]);
    await cli.prints("partitions list --under-replicated", []);
    await cli.fails("topics trim events --before 2 --yes", /past the end of events-1/);
    await cli.fails("topics trim events --before end --partition 2 --yes", /has no partition 2/);
    await cli.fails("topics trim events --before end", /Delete up to 4 records of topic events\?/);
    await cli.prints("topics trim events --before 1h", [{ to: 0 }, { to: 0 }]);
    await cli.prints("topics trim events --before end --dry-run", results("wouldDelete", 2));
    await cli.prints("topics trim events --before 2 --partition 0 --yes", [{ from: 0, to: 2, result: "deleted" }]);
    await cli.prints("topics trim events --before end --yes", [
      { from: 2, to: 3 },
      { from: 0, to: 1 },
    ]);
  },

  async transactions(cli) {
    await cli.rows("topics create ledger");
    const entry = { topic: "ledger", messages: [{ value: "entry" }] };
    await cli.withProducer("copier", async (producer) => {
      const transaction = await producer.transaction();
      await transaction.send(entry);
      await cli.prints("transactions list", [{ transactionalId: "copier", state: "Ongoing" }]);
      await cli.prints("transactions describe copier", [{ partitions: [{ topic: "ledger", partition: 0 }] }]);
      await cli.prints("transactions list --open", [{ transactionalId: "copier", startOffset: 0, hanging: false }]);
      await cli.prints("transactions list --hanging", []);
      await cli.fails("transactions abort --topic ledger --partition 0 --start-offset 0 --yes", /is not hanging/);
      await cli.fails("transactions abort copy --yes", /does not exist/);
      await cli.prints("transactions abort copier --dry-run", results("wouldAbort"));
      await cli.prints("transactions abort copier --yes", results("aborted"));
      await cli.prints("transactions list --open", []);
      await cli.fails("transactions abort copier --yes", /has no transaction to abort/);
      await assert.rejects(transaction.commit());
    });

    // To a user who may not describe the transactional id, the coordinator appears to have lost the transaction.
    const operator = "operator:secret";
    await cli.rows("users create operator --password secret");
    await cli.rows("acls create --principal operator --operation all --cluster --topic ledger");
    await cli.withProducer("copier", async (producer) => (await producer.transaction()).send(entry));
    await cli.fails("transactions describe copier", /may not describe transactional id copier/, operator);
    await cli.prints("transactions list --hanging", [{ transactionalId: null, startOffset: 2 }], operator);
    const abort = "transactions abort --topic ledger --partition 0 --yes --start-offset";
    await cli.fails(`${abort} 1`, /no open transaction starts at offset 1/, operator);
    await cli.prints(`${abort} 2`, results("aborted"), operator);
    await cli.prints("transactions list --topic ledger", []);
  },
};
