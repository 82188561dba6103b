/** Sends a welcome email to each user who signs up. `sendMail` is called with the address. */
class WelcomeMails {
  constructor(kafka, sendMail) {
    this.sendMail = sendMail;
    // `stop` waits for the fetch in flight, so keep the fetch wait short.
    this.consumer = kafka.consumer({ groupId: "welcome-mails", maxWaitTimeInMs: 500 });
  }

  async start() {
    await this.consumer.connect();
    await this.consumer.subscribe({ topic: "sign-ups", fromBeginning: true });
    await this.consumer.run({
      eachMessage: async ({ message }) => this.sendMail(JSON.parse(message.value.toString()).mail),
    });
  }

  async stop() {
    await this.consumer.disconnect();
  }
}

module.exports = { WelcomeMails };
