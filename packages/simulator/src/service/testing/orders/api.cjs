// An unmodified service: it starts when it is loaded, accepts orders, and publishes an event for each.
const { createServer } = require("node:http");
const { json } = require("node:stream/consumers");
const { Kafka, logLevel } = require("kafkajs");

const producer = new Kafka({ brokers: [process.env.BROKER], logLevel: logLevel.NOTHING }).producer();
const server = createServer(async (request, response) => {
  const { id } = await json(request);
  const publish = () => producer.send({ topic: "events", messages: [{ key: id, value: "created" }] });
  if (process.env.RESPONDS_EARLY) {
    response.writeHead(201).end();
    await publish();
  } else {
    await publish();
    response.writeHead(201).end(id);
  }
});
producer.connect().then(() => server.listen(3000));
process.on("SIGTERM", () => server.close(() => producer.disconnect()));
