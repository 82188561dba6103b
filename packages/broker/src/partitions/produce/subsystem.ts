import type { Subsystem } from "../../subsystem/index.ts";
import type { ReplicaServices } from "../services.ts";
import { forwardedProduceHandler } from "./kafkajs/forwarder.ts";
import { KafkaJsProducers } from "./kafkajs/producers.ts";
import type { AddPartitions, ScheduleIntake } from "./ports.ts";
import { produceHandler } from "./produce.ts";
import { type RoutedAppender, routedAppender } from "./routed-appender.ts";

export interface AppenderSubsystem extends Subsystem {
  readonly appender: RoutedAppender;
}

/** Appends the broker's own records, such as dead letters, to partitions on any node. */
export function appenderSubsystem(services: ReplicaServices): AppenderSubsystem {
  const appender = routedAppender(services, services.addressOf);
  return { appender, peerHandlers: appender.peerHandlers, whileOpen: (lifetime) => lifetime.keep(appender) };
}

export interface ProduceSubsystem extends Subsystem {
  /** Call this after the handover of a shutdown. Calls back when the clients' connections may be closed. */
  drain(done: () => void): void;
}

/**
 * Serves the Produce requests of clients.
 *
 * @param ports `coordinators` are the transaction coordinators on all nodes.
 */
export function produceSubsystem(
  services: ReplicaServices,
  { coordinators, schedules }: { readonly coordinators: AddPartitions; readonly schedules: ScheduleIntake },
): ProduceSubsystem {
  const kafkaJs = new KafkaJsProducers(services);
  const handler = produceHandler(services, coordinators, {
    schedules,
    beginForwarding: (request, context) => kafkaJs.begin(request, context),
  });
  const forwarded = forwardedProduceHandler(handler, services.ports.timers);
  return {
    addHandlers: (add) => add(handler),
    peerHandlers: [forwarded, kafkaJs.paceHandler],
    whileOpen: (lifetime) => lifetime.keep(kafkaJs, forwarded),
    drain: (done) => kafkaJs.drain(done),
  };
}
