// A microservice of NestJS, whose event handler emits another event.
// Node.js has no syntax for decorators, so they are applied as TypeScript's output applies them.
import "reflect-metadata";
import { Controller, Inject, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ClientsModule, EventPattern, Transport } from "@nestjs/microservices";
import { lastValueFrom } from "rxjs";

// Without an empty postfixId, the group would be `billing-server`.
const kafka = (options) => ({
  transport: Transport.KAFKA,
  options: { client: { brokers: process.env.BELLWETHER_BOOTSTRAP.split(",") }, postfixId: "", ...options },
});

class Billing {
  constructor(client) {
    this.client = client;
  }

  async bill({ order }) {
    const sent = this.client.emit("invoices", { invoice: order });
    if (process.argv.includes("--repaired")) await lastValueFrom(sent);
  }
}
Inject("KAFKA")(Billing, undefined, 0);
EventPattern("orders")(Billing.prototype, "bill", Object.getOwnPropertyDescriptor(Billing.prototype, "bill"));
Controller()(Billing);

class Shop {}
const clients = ClientsModule.register([{ name: "KAFKA", ...kafka({ producerOnlyMode: true }) }]);
Module({ imports: [clients], controllers: [Billing] })(Shop);

const consumer = { groupId: "billing", maxWaitTimeInMs: 100 };
const app = await NestFactory.createMicroservice(Shop, kafka({ consumer, subscribe: { fromBeginning: true } }));
await app.listen();
