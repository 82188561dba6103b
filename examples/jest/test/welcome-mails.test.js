const { startNode } = require("@chronik/server");
const { Kafka } = require("kafkajs");
const { WelcomeMails } = require("../welcome-mails");

let kafka;
let mails;
let sendMail;

beforeEach(async () => {
  kafka = await startNode({ memory: true, topics: ["sign-ups"] });
  sendMail = jest.fn();
  mails = new WelcomeMails(new Kafka({ brokers: kafka.brokers }), sendMail);
  await mails.start();
});

afterEach(async () => {
  await mails.stop();
  await kafka.close();
});

test("sends one email to each new user", async () => {
  await kafka.produce("sign-ups", ['{ "mail": "ada@example.org" }', '{ "mail": "bob@example.org" }']);
  await kafka.untilConsumed("welcome-mails");
  expect(sendMail.mock.calls).toEqual([["ada@example.org"], ["bob@example.org"]]);
});
