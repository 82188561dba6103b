// A NestJS service that stores each payment with TypeORM. It calls its decorators, so that it needs no build.
import "reflect-metadata";
import { Controller, Inject, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { EventPattern, Payload, Transport } from "@nestjs/microservices";
import { TypeOrmModule } from "@nestjs/typeorm";
import { DataSource, EntitySchema } from "typeorm";

const Payment = new EntitySchema({ name: "payments", columns: { id: { type: String, primary: true } } });

class Payments {
  constructor(dataSource) {
    this.payments = dataSource.getRepository(Payment);
  }

  async store({ id }) {
    await this.payments.createQueryBuilder().insert().values({ id }).orIgnore().execute();
  }
}
Inject(DataSource)(Payments, undefined, 0);
Payload()(Payments.prototype, "store", 0);
EventPattern("payments")(Payments.prototype, "store", Object.getOwnPropertyDescriptor(Payments.prototype, "store"));
Controller()(Payments);

class App {}
const database = { type: "postgres", host: "localhost", entities: [Payment], synchronize: true };
Module({ imports: [TypeOrmModule.forRoot(database)], controllers: [Payments] })(App);

const app = await NestFactory.create(App);
app.connectMicroservice({
  transport: Transport.KAFKA,
  options: { client: { brokers: ["localhost:9092"] }, subscribe: { fromBeginning: true } },
});
app.enableShutdownHooks();
await app.startAllMicroservices();
await app.listen(3000);
