import { Consumer, stringDeserializers } from "@platformatic/kafka";

/** Tracks the highest temperature that each sensor has reported. */
export class Temperatures {
  #highest = new Map();

  constructor(bootstrapBrokers) {
    const names = { clientId: "temperatures", groupId: "temperatures" };
    this.consumer = new Consumer({ ...names, bootstrapBrokers, deserializers: stringDeserializers });
  }

  async start() {
    const stream = await this.consumer.consume({ topics: ["temperatures"], mode: "earliest" });
    stream.on("data", ({ key, value }) => {
      this.#highest.set(key, Math.max(Number(value), this.highestOf(key)));
    });
  }

  highestOf(sensor) {
    return this.#highest.get(sensor) ?? Number.NEGATIVE_INFINITY;
  }

  async stop() {
    await this.consumer.close(true);
  }
}
