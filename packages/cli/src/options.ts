/** Options that several commands share. */

import { type OffsetSpec, offsetSpecProblem, parseOffsetSpec } from "@chronik/client";
import { assumeUtc } from "@chronik/common";
import { InvalidArgumentError } from "commander";
import { type CommandTraits, subcommand } from "./command-traits.ts";
import { addClientOptions } from "./connection-options.ts";
import type { DocumentedCommand } from "./documented-command.ts";
import { note } from "./note.ts";

/** Adds a subcommand that connects to a cluster. */
export function clientCommand(parent: DocumentedCommand, name: string, traits: CommandTraits): DocumentedCommand {
  return addClientOptions(subcommand(parent, name, traits));
}

/** Adds the options of a command that deletes or moves something. See `confirm`. */
export function addConfirmOptions(command: DocumentedCommand): DocumentedCommand {
  return command
    .option("--dry-run", "Show what would change, without changing it")
    .option("-y, --yes", "Do not ask for confirmation");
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

/** Parses the version of a subject. */
export function parseVersion(text: string): number | "latest" {
  if (text === "latest" || /^[1-9]\d{0,8}$/.test(text)) return text === "latest" ? text : Number(text);
  throw new InvalidArgumentError("It must be a positive integer or latest.");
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
  if (spec !== null) return spec;
  throw new InvalidArgumentError(`${offsetSpecProblem(text).replace(/^./, (first) => first.toUpperCase())}.`);
}

/** Like {@link toOffsetSpec}, for a command that only reads: a time without a zone is UTC. */
export function toReadPosition(text: string): OffsetSpec {
  const zoned = assumeUtc(text);
  const spec = toOffsetSpec(zoned);
  if (zoned !== text) note(`the time ${text} has no zone; using ${zoned} (UTC)`);
  return spec;
}

/** Rejects an empty name, as from an unset shell variable. */
export function parseName(text: string): string {
  if (text === "") throw new InvalidArgumentError("It must not be empty.");
  return text;
}

/** Accepts `alice` for `User:alice`. Brokers compare the type exactly, so `user:alice` is corrected too. */
export function parsePrincipal(text: string): string {
  const name = parseName(text.replace(/^user:/i, ""));
  return name === text && /^\w+:/.test(text) ? text : `User:${name}`;
}

export function parseTopicPattern(text: string): string {
  if (/^[\w.*-]{1,249}$/.test(text) && text !== "." && text !== "..") return text;
  throw new InvalidArgumentError("It must be a topic name, in which * stands for any text.");
}
