import type { Subsystem } from "../../subsystem/index.ts";
import type { ReplicaServices } from "../services.ts";
import { type RoutedAppender, routedAppender } from "./routed-appender.ts";

export interface AppenderSubsystem extends Subsystem {
  readonly appender: RoutedAppender;
}

/** Appends the broker's own records, such as dead letters, to partitions on any node. */
export function appenderSubsystem(services: ReplicaServices): AppenderSubsystem {
  const appender = routedAppender(services, services.addressOf);
  return { appender, peerHandlers: appender.peerHandlers, whileOpen: (lifetime) => lifetime.keep(appender) };
}
