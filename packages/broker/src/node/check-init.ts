/** Checks what the owner of a node passes to it. */
import {
  arrayOf,
  type Check,
  type Checks,
  checkFunction,
  checkName,
  checkObject,
  checkPort,
  checkSpelling,
  checkString,
  members,
  optional,
  withMethods,
} from "../checks.ts";
import { checkOptions, OPTION_NAMES } from "../config/index.ts";
import { dataDirOf } from "../deprecated-options.ts";
import type { Endpoint } from "../metadata/index.ts";
import type { BrokerPorts } from "../ports.ts";
import { checkAuthorizer } from "../security/index.ts";

const PORTS: Checks<BrokerPorts> = {
  clock: withMethods("monotonicMs", "nowMs"),
  timers: withMethods("set", "defer"),
  random: withMethods("below", "uuid"),
  disk: withMethods("list"),
  allocate: optional(checkFunction),
  verifyingReader: optional(checkObject),
  network: members({
    raft: withMethods("send"),
    replication: withMethods("send"),
    setPeers: checkFunction,
    ask: checkFunction,
  }),
  decompression: withMethods("decompress"),
  recordsReader: optional(withMethods("read")),
  recompressor: optional(withMethods("recompress")),
  subjects: optional(withMethods("hasSchema")),
  compactionThread: optional(withMethods("run")),
  gzip: checkFunction,
  logger: withMethods("debug", "info", "warn", "error"),
  onViolation: optional(checkFunction),
  onEvent: optional(checkFunction),
  hashing: optional(withMethods("hmac", "hash")),
  intercept: optional(checkFunction),
  authorizer: optional(checkAuthorizer),
  produceTracer: optional(withMethods("wants", "traced")),
  listenerSettings: optional(withMethods("check", "use")),
  clientTime: optional(withMethods("recordsNowMs")),
};

const PORT_NAMES = Object.keys(PORTS);
const checkPorts = members<BrokerPorts>(PORTS);

/** Names that suggest that clients are authenticated, which is up to the code that accepts the connections. */
const CONNECTION_SECURITY = /^(sasl|ssl|tls|auth|authentication)$/i;

interface Init {
  readonly ports: object;
  readonly options: object;
}

/**
 * Rejects properties that would be ignored because they are misspelled, or in the wrong object.
 *
 * @param names The properties that `init` may have itself.
 * @throws TypeError
 */
export function checkPlacement(init: Partial<Init>, names: readonly string[]): void {
  const options = init.options ?? {};
  const ports = init.ports ?? {};
  checkObject(options, "options");
  checkObject(ports, "ports");
  const places = [
    ["the top-level argument", init, names],
    ["options", options, OPTION_NAMES],
    ["ports", ports, PORT_NAMES],
  ] as const;
  for (const [place, object, known] of places) {
    for (const [key, value] of Object.entries(object)) {
      if (value === undefined || known.includes(key)) continue;
      const home = places.find(([, , itsNames]) => itsNames.includes(key));
      if (home !== undefined && Reflect.get(home[1], key) === undefined) {
        throw new TypeError(`${key} has no effect in ${place}; move it to ${home[0]}`);
      }
      // These objects may be shared with other code, so a similar name is a mistake only if the known one is missing.
      const missing = known.filter((name) => Reflect.get(object, name) === undefined);
      if (home === undefined && !CONNECTION_SECURITY.test(key)) checkSpelling({ [key]: value }, place, missing);
      if (value && CONNECTION_SECURITY.test(key)) {
        const advice = "accept the connections yourself, and set sasl or principal on each ClientConnection";
        throw new TypeError(`${key} has no effect in ${place}; to authenticate clients, ${advice}`);
      }
    }
  }
}

/** @throws TypeError if an option or a port is missing or invalid. */
export function checkValues({ options, ports }: Init): void {
  dataDirOf(options);
  checkOptions(options, "options");
  checkPorts(ports, "ports");
}

export const checkEndpoints: Check = arrayOf(
  members<Endpoint>({ listener: checkName, host: checkString, port: checkPort }),
);
