/** Detects options of a plaintext network that were meant to enable TLS. Ignoring them would leave the port open. */
import { invalid } from "../arguments.ts";

/** Marks the result of `secureSockets`. Spreading copies it, and other copies of this package recognize it. */
export const IS_SECURE: unique symbol = Symbol.for("chronik.transport.secureSockets");

/** Properties that a caller may mistake for the option that enables TLS. */
const MISTAKEN_NAMES = ["socket", "secureSockets", "credentials", "certificates", "keys", "tls", "ssl", "secret"];
/** Further such names, in any case. They are ignored if their value is falsy. */
const SIMILAR_NAMES =
  /^(use|enable|cluster|shared)?_?(tls|ssl|secure|secret|psk|credential|cert(ificate)?)s?(options)?$/i;

/** @throws {@link TransportError} `invalidOptions`. Other unknown properties are allowed. */
export function checkNoTlsIntended(options: object): void {
  const advice = "to enable TLS, pass sockets: secureSockets({ credentials })";
  if (IS_SECURE in options) throw invalid(`the result of secureSockets was spread into the options; ${advice}`);
  const name =
    MISTAKEN_NAMES.find((each) => Reflect.get(options, each) !== undefined) ??
    Object.entries(options).find(([key, value]) => value && (SIMILAR_NAMES.test(key) || isForTls(value)))?.[0];
  if (name !== undefined) throw invalid(`${name} is not an option of TcpPeerNetwork; ${advice}`);
}

/** Whether a value is the result of `secureSockets`, or its options. */
function isForTls(value: {
  [IS_SECURE]?: true;
  credentials?: { keys?: unknown; certificates?: unknown } | null;
}): boolean {
  return value[IS_SECURE] === true || Array.isArray(value.credentials?.keys) || !!value.credentials?.certificates;
}
