/** Options that several commands share. */

import { OFFSET_SPECS, type OffsetSpec, parseOffsetSpec } from "@chronik/client";
import { type Address, parseServer } from "@chronik/common";
import { type Command, InvalidArgumentError, Option } from "commander";
import { withUsageExit } from "./run-command.ts";

/** Adds a subcommand that connects to a cluster. */
export function clientCommand(parent: Command, name: string): Command {
  return addClientOptions(withUsageExit(parent.command(name)));
}

/** Adds the connection options of the client commands. */
export function addClientOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        "-b, --bootstrap-server <host:port,…>",
        "Connect to these brokers (default: bootstrap.servers from --command-config, or localhost:9092)",
      ).argParser(parseServers),
    )
    .addOption(
      new Option("--command-config <file>", "Read TLS and SASL settings from a Kafka client properties file").env(
        "CHRONIK_COMMAND_CONFIG",
      ),
    );
}

/** Adds the options of a command that deletes or moves something. See `confirm`. */
export function addConfirmOptions(command: Command): Command {
  return command
    .option("--dry-run", "Show what would change, without changing it")
    .option("-y, --yes", "Do not ask for confirmation");
}

function parseServers(text: string): readonly Address[] {
  return text.split(",").map((each) => {
    const parsed = parseServer(each.trim());
    if (parsed.ok) return parsed.value;
    throw new InvalidArgumentError(`${each} is not host:port.`);
  });
}

/** Wraps a parser for a repeatable option. */
export function collecting<Value>(parse: (text: string) => Value) {
  return (text: string, before: readonly Value[]): readonly Value[] => [...before, parse(text)];
}

export function parseCount(text: string): number {
  const count = Number(text);
  if (/^\d+$/.test(text) && count >= 1 && count <= 2 ** 31 - 1) return count;
  throw new InvalidArgumentError("It must be a positive integer.");
}

/** `name=value`; the value may be empty. */
export function parsePair(text: string): { readonly name: string; readonly value: string } {
  const equals = text.indexOf("=");
  if (equals < 1) throw new InvalidArgumentError("It must be name=value.");
  return { name: text.slice(0, equals).trim(), value: text.slice(equals + 1) };
}

/** Parses an offset specification for commander. */
export function toOffsetSpec(text: string): OffsetSpec {
  const spec = parseOffsetSpec(text);
  if (spec === null) throw new InvalidArgumentError(`It must be ${OFFSET_SPECS}.`);
  return spec;
}
