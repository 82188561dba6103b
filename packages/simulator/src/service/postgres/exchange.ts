import type { Connection, Task } from "./connection.ts";
import type { Commands } from "./requests.ts";
import type { Session } from "./session.ts";
import { copiesFromClient, kindOf } from "./sql-text.ts";
import { errorMessage, errorOf, type Message } from "./wire.ts";

const SMALL_STACK = {
  code: "54001",
  message: "stack depth limit exceeded (the simulated database has a smaller stack than PostgreSQL)",
};
const NO_COPY = { code: "0A000", message: "COPY FROM STDIN is not simulated; use INSERT, or pg_dump --inserts" };

/** Executes the holder's commands. The transaction status is undefined in the middle of a statement. */
export function exchange(
  session: Session,
  { state, cursor, lastStatement }: Connection,
  commands: Extract<Task, Commands>,
  { isFirst, isInBlock }: { isFirst: boolean; isInBlock: boolean },
): { response: Message[]; status: string | undefined } {
  const { messages, statement } = commands;
  const error = copiesFromClient(statement?.sql ?? "") ? NO_COPY : commands.error;
  const execute = (each: Commands): Message[] => session.execute(state, each, error);
  const isBuffered =
    !isInBlock && cursor.accepts(commands) && kindOf(lastStatement?.sql ?? "", session.writers) !== "write";
  if (!isBuffered) cursor.close();
  const response = isBuffered ? cursor.read(commands, execute) : execute(commands);
  if (errorOf(response)?.code === SMALL_STACK.code) {
    response[response.findIndex(({ type }) => type === "E")] = errorMessage(SMALL_STACK);
  }
  const status = statusOf(response);
  if (status !== undefined) return { response, status };
  // A driver that only asks for a statement's types must not stall the others until it executes it.
  const onlyPrepares = isFirst && !messages.some(({ type }) => type === "B");
  if (!(isBuffered || onlyPrepares) || errorOf(response) !== undefined) return { response, status };
  // The client has not sent this Sync, so it gets only the error and the notifications of the implicit commit.
  const synced = session.sync();
  const effects = synced.filter(({ type }) => type !== "Z");
  return { response: errorOf(effects) === undefined ? [...response, ...effects] : effects, status: statusOf(synced) };
}

function statusOf(response: readonly Message[]): string | undefined {
  return response.findLast(({ type }) => type === "Z")?.body.toString();
}
