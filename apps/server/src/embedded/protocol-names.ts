/**
 * The names of Kafka's APIs and errors, for completion in editors. The published declarations cannot import from the
 * bundled `@chronik/kafka-protocol`, so the build writes them as lists of that package's names (see `tsup.config.ts`).
 */
export type { ErrorName as KnownErrorName } from "@chronik/kafka-protocol";
export type KnownApiName = string;
