/** Groups the bytes of a client into requests: the messages after which it expects a response. */
import { firstMessage, type Message, splitString, valuesOf } from "./wire.ts";

export interface Statement {
  readonly sql: string;
  /** As text. Binary values are in hexadecimal. */
  readonly parameters: readonly (string | null)[];
}

export interface Commands {
  readonly kind: "commands";
  readonly messages: readonly Message[];
  /** The last statement that is prepared or executed. */
  readonly statement: Statement | null;
  readonly executes: boolean;
}

export type Request =
  | Commands
  | { readonly kind: "encryption" | "end" }
  | { readonly kind: "startup"; readonly parameters: ReadonlyMap<string, string> }
  | { readonly kind: "password"; readonly password: string };

const CANCEL_CODE = 80_877_102;
const ENCRYPTION_CODES = [80_877_103, 80_877_104];
/** Query, Sync, Flush and FunctionCall. */
const LAST_TYPES = ["Q", "S", "H", "F"];

export class RequestReader {
  #buffer: Buffer = Buffer.alloc(0);
  #hasStarted = false;
  #messages: Message[] = [];
  #statement: Statement | null = null;
  /** The statement that was bound and not yet executed. A cursor sends the two messages separately. */
  #bound: Statement | null = null;
  /** The SQL of each prepared statement, by name. */
  readonly #prepared = new Map<string, string>();

  /** @throws RangeError if the bytes belong to another protocol. */
  push(bytes: Uint8Array): Request[] {
    this.#buffer = Buffer.concat([this.#buffer, bytes]);
    const requests: Request[] = [];
    for (;;) {
      const message = firstMessage(this.#buffer, this.#hasStarted);
      if (message === null) return requests;
      this.#buffer = this.#buffer.subarray(message.bytes.length);
      const request = this.#hasStarted ? this.#add(message) : this.#start(message);
      if (request !== null) requests.push(request);
    }
  }

  #start({ body }: Message): Request {
    const code = body.readInt32BE(0);
    if (ENCRYPTION_CODES.includes(code)) return { kind: "encryption" };
    if (code === CANCEL_CODE) return { kind: "end" };
    this.#hasStarted = true;
    const pairs = body.toString("utf8", 4).matchAll(/([^\0]+)\0([^\0]*)\0/g);
    return { kind: "startup", parameters: new Map([...pairs].map(([, name, value]) => [name!, value!])) };
  }

  #add(message: Message): Request | null {
    const { type, body } = message;
    if (type === "X") return { kind: "end" };
    if (type === "p") return { kind: "password", password: splitString(body)[0] };
    if (type === "Q") this.#statement = { sql: splitString(body)[0], parameters: [] };
    if (type === "P") {
      const [name, rest] = splitString(body);
      this.#statement = { sql: splitString(rest)[0], parameters: [] };
      this.#prepared.set(name, this.#statement.sql);
    }
    if (type === "B") {
      const [name, rest] = splitString(splitString(body)[1]);
      this.#statement = { sql: this.#prepared.get(name) ?? "", parameters: parametersOf(rest) };
      this.#bound = this.#statement;
    }
    if (type === "E") [this.#statement, this.#bound] = [this.#statement ?? this.#bound, null];
    this.#messages.push(message);
    if (!LAST_TYPES.includes(type)) return null;
    const messages = this.#messages;
    const statement = this.#statement;
    this.#messages = [];
    this.#statement = null;
    return { kind: "commands", messages, statement, executes: messages.some(isExecution) };
  }
}

export function isExecution({ type }: Message): boolean {
  return type === "Q" || type === "E";
}

function parametersOf(bind: Buffer): (string | null)[] {
  const formats = bind.readUInt16BE(0);
  const isBinary = (index: number): boolean => formats > 0 && bind[3 + 2 * Math.min(index, formats - 1)] === 1;
  const values = valuesOf(bind.subarray(2 + 2 * formats));
  return values.map((value, index) => value && (isBinary(index) ? `\\x${value.toString("hex")}` : value.toString()));
}
