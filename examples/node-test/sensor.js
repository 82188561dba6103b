import { Producer, stringSerializers } from "@platformatic/kafka";

/** Publishes temperature readings. */
export class Sensor {
  constructor(name, bootstrapBrokers) {
    this.name = name;
    this.producer = new Producer({ clientId: name, bootstrapBrokers, serializers: stringSerializers });
  }

  async report(celsius) {
    await this.producer.send({ messages: [{ topic: "temperatures", key: this.name, value: String(celsius) }] });
  }

  async stop() {
    await this.producer.close();
  }
}
