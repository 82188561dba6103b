import { findCoordinator, metadata, offsetCommit } from "@chronik/kafka-protocol";
import { type Admin, type Consumer, Kafka, logLevel, type Producer } from "kafkajs";
import type { RunningKafka } from "../src/embedded/types.ts";
import { AdminClient, expectSuccess } from "./admin-client.ts";
import { KafkaClient } from "./kafka-client.ts";

/** A KafkaJS client of a running Kafka. Topics have one partition. */
export class KafkaUser {
  readonly admin: Admin;
  readonly producer: Producer;
  readonly #client: AdminClient;
  readonly #kafka: Kafka;

  private constructor({ brokers }: Pick<RunningKafka, "brokers">) {
    this.#kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
    this.admin = this.#kafka.admin();
    this.producer = this.#kafka.producer();
    this.#client = new AdminClient(brokers.map((each) => ({ host: "127.0.0.1", port: Number(each.split(":")[1]) })));
  }

  /** Runs `work` with a new client and disconnects it afterwards. */
  static async of<Result>(
    kafka: Pick<RunningKafka, "brokers">,
    work: (user: KafkaUser) => Promise<Result>,
  ): Promise<Result> {
    const user = new KafkaUser(kafka);
    try {
      await Promise.all([user.admin.connect(), user.producer.connect()]);
      return await work(user);
    } finally {
      await Promise.all([user.admin.disconnect(), user.producer.disconnect()]);
    }
  }

  /** Joins a group and resolves once it is a member. */
  async join(groupId: string, topic: string): Promise<Consumer> {
    const consumer = this.#kafka.consumer({ groupId, maxWaitTimeInMs: 100 });
    const joined = new Promise((resolve) => consumer.on(consumer.events.GROUP_JOIN, resolve));
    await consumer.subscribe({ topics: [topic] });
    await consumer.run({ eachMessage: async () => {} });
    await joined;
    return consumer;
  }

  async write(topic: string, ...values: string[]): Promise<void> {
    await this.producer.send({ topic, messages: values.map((value) => ({ value })) });
  }

  async read(topic: string): Promise<string[] | number> {
    const { topics } = await this.admin.fetchTopicMetadata({ topics: [topic] });
    const { brokers } = await this.admin.describeCluster();
    const leader = brokers.find(({ nodeId }) => nodeId === topics[0]!.partitions[0]!.leader)!;
    return new KafkaClient(leader.port).consume(topic);
  }

  /** Commits like a consumer with manually assigned partitions. */
  async commit(groupId: string, topic: string, committedOffset: number): Promise<void> {
    // Waits for the group's coordinator.
    await this.committed(groupId, topic);
    const { topics } = await this.#client.ask(metadata, { topics: [{ name: topic }] });
    const request = { keyType: 0, coordinatorKeys: [groupId] };
    const { coordinators } = await this.#client.ask(findCoordinator, request);
    const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: null }];
    const body = { groupId, memberId: "", topics: [{ topicId: topics[0]!.topicId, partitions }] };
    const response = await new AdminClient(coordinators).ask(offsetCommit, body);
    expectSuccess(response.topics[0]!.partitions[0]!);
  }

  /** The offset that a group has committed. */
  async committed(groupId: string, topic: string): Promise<string> {
    const [found] = await this.admin.fetchOffsets({ groupId, topics: [topic] });
    return found!.partitions[0]!.offset;
  }
}
