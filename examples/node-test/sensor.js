import { Producer, stringSerializers } from "@platformatic/kafka";

/** Publishes temperature readings. */
export class Sensor {
  constructor(name, bootstrapBrokers) {
    this.name = name;
    this.producer = new Producer({ clientId: name, bootstrapBrokers, serializers: stringSerializers });
  }

  async report(celsius) {
    const messages = [{ topic: "temperatures", key: this.name, value: String(celsius) }];
    // This client defaults to acks=1, with which Apache Kafka can lose a reading when the leader fails.
    await this.producer.send({ acks: -1, messages });
  }

  async stop() {
    await this.producer.close();
  }
}
