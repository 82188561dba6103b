/**
 * Keeps the prepared statements of all connections in the engine's only session, under distinct names. The unnamed
 * statement gets a name too, so that it outlives those of other connections.
 *
 * `DEALLOCATE` therefore does not find a driver's statement by its name. After any connection's `DISCARD ALL`, the
 * statements are prepared again, which hides a changed result type. A `DEALLOCATE ALL` inside a function goes
 * unnoticed, and removes the statements of all connections.
 */
import type { Engine } from "./engine.ts";
import { type Message, message, splitString } from "./wire.ts";

/** The Parse message of each of a connection's statements, as the engine receives it, by the client's name. */
export type Prepared = Map<string, Message>;

export class PreparedStatements {
  readonly #engine: Engine;
  /** The Parse messages whose statements the engine has. Any other is prepared again when it is used. */
  #present = new Set<Message>();
  #nameCount = 0;

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /** Passes on any message of a connection, and returns the response. */
  send(prepared: Prepared, original: Message): Message[] {
    const { type, body } = original;
    const isAboutStatement = (type === "D" || type === "C") && body.toString("latin1", 0, 1) === "S";
    if (type !== "P" && type !== "B" && !isAboutStatement) return this.#engine.send(original);
    const start = type === "B" ? body.indexOf(0) + 1 : Number(isAboutStatement);
    const [name, rest] = splitString(body.subarray(start));
    const parse = prepared.get(name);
    const ownName = parse === undefined ? `statement_${++this.#nameCount}` : splitString(parse.body)[0];
    const renamed = message(type, body.subarray(0, start), ownName, rest);
    if (type === "P" || type === "C") {
      if (parse !== undefined) this.#present.delete(parse);
      if (type === "C") prepared.delete(name);
      else prepared.set(name, renamed);
      return type === "C" ? this.#engine.send(renamed) : this.#prepare(renamed);
    }
    const errors = parse === undefined || this.#present.has(parse) ? [] : this.#prepare(parse).filter(isError);
    return [...errors, ...this.#engine.send(renamed)];
  }

  /** Call after a command has deallocated the statements of all connections. */
  forgetAll(): void {
    this.#present.clear();
  }

  /** Returns a function to call when the engine is restored to its current state. */
  save(): () => void {
    const present = new Set(this.#present);
    return () => {
      this.#present = present;
    };
  }

  #prepare(parse: Message): Message[] {
    this.#engine.send(message("C", `S${splitString(parse.body)[0]}`));
    const response = this.#engine.send(parse);
    if (response.some(({ type }) => type === "1")) this.#present.add(parse);
    return response;
  }
}

function isError({ type }: Message): boolean {
  return type === "E";
}
