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
  omissible,
  withMethods,
} from "../checks.ts";
import { checkOptions, OPTION_NAMES } from "../config/index.ts";
import type { Endpoint } from "../metadata/index.ts";
import type { BrokerPorts } from "../ports.ts";
import { checkAuthorizer } from "../security/index.ts";

const PORTS: Checks<BrokerPorts> = {
  clock: withMethods("monotonicMs", "nowMs"),
  timers: withMethods("set", "defer"),
  random: withMethods("below", "uuid"),
  disk: withMethods("list"),
  allocate: omissible(checkFunction),
  buffers: omissible(checkObject),
  verifyingReader: omissible(checkObject),
  network: members({
    raft: withMethods("send"),
    replication: withMethods("send"),
    setPeers: checkFunction,
    ask: checkFunction,
  }),
  decompression: withMethods("decompress"),
  recordsReader: omissible(withMethods("read")),
  recompressor: omissible(withMethods("recompress")),
  subjects: omissible(withMethods("hasSchema")),
  compactionThread: omissible(withMethods("run")),
  gzip: checkFunction,
  logger: withMethods("debug", "info", "warn", "error"),
  logLevel: omissible(withMethods("get", "set")),
  onViolation: omissible(checkFunction),
  onEvent: omissible(checkFunction),
  hashing: omissible(withMethods("hmac", "hash")),
  intercept: omissible(checkFunction),
  authorizer: omissible(checkAuthorizer),
  produceTracer: omissible(withMethods("wants", "traced")),
  listenerSettings: omissible(withMethods("check", "use")),
  clientTime: omissible(withMethods("recordsNowMs")),
};

const PORT_NAMES = Object.keys(PORTS);
const checkPorts = members<BrokerPorts>(PORTS);

/** Names that suggest that clients are authenticated, which is up to the code that accepts the connections. */
const CONNECTION_SECURITY = /^(sasl|ssl|tls|auth|authentication)$/i;
/** Members of `options.acls`. Outside it they do not enable authorization. */
const ACL_NAMES = ["superUsers", "allowsEveryoneWithoutAcl"];
/** The replacements of removed options, which are too different to pass for misspellings. */
const RENAMED: ReadonlyMap<string, string> = new Map([
  ["dataFolder", "dataDir"],
  ["folder", "dataDir"],
  ["foundingUsers", "bootstrapUsers"],
]);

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
  const isAuthorizing = Boolean(Reflect.get(options, "acls") ?? Reflect.get(ports, "authorizer"));
  const places = [
    ["the top-level argument", init, names],
    ["options", options, OPTION_NAMES],
    ["ports", ports, PORT_NAMES],
  ] as const;
  for (const [place, object, known] of places) {
    for (const [key, value] of Object.entries(object)) {
      if (value === undefined || value === null || known.includes(key)) continue;
      if (RENAMED.has(key)) throw new TypeError(`${key} is not an option; rename it to ${RENAMED.get(key)}`);
      const home = places.find(([, , itsNames]) => itsNames.includes(key));
      if (home !== undefined && Reflect.get(home[1], key) === undefined) {
        throw new TypeError(`${key} has no effect in ${place}; move it to ${home[0]}`);
      }
      const missing = known.filter((name) => Reflect.get(object, name) === undefined);
      if (home === undefined && !CONNECTION_SECURITY.test(key)) checkSpelling({ [key]: value }, place, missing);
      checkNotSecurity(key, value, { place, isAuthorizing });
      if (!/^security$/i.test(key) || typeof value !== "object") continue;
      for (const [inner, innerValue] of Object.entries(value)) {
        checkNotSecurity(inner, innerValue, { place: `${key} of ${place}`, isAuthorizing });
      }
    }
  }
}

/** Rejects an ignored property that was meant to restrict access, because the broker would be open to every client. */
function checkNotSecurity(
  key: string,
  value: unknown,
  { place, isAuthorizing }: { place: string; isAuthorizing: boolean },
): void {
  const problem = `${key} has no effect in ${place}`;
  if (value && CONNECTION_SECURITY.test(key)) {
    const advice = "accept the connections yourself, and set sasl or principal on each ClientConnection";
    throw new TypeError(`${problem}; to authenticate clients, ${advice}`);
  }
  if (isAuthorizing || value === undefined || value === null) return;
  if (ACL_NAMES.includes(key)) throw new TypeError(`${problem}; move it to options.acls`);
  if (key === "acls") throw new TypeError(`${problem}; move it to options`);
  if (key === "authorizer") throw new TypeError(`${problem}; move it to ports`);
}

/** @throws TypeError if an option or a port is missing or invalid. */
export function checkValues({ options, ports }: Init): void {
  checkOptions(options, "options");
  checkPorts(ports, "ports");
}

export const checkEndpoints: Check = arrayOf(
  members<Endpoint>({ listener: checkName, host: checkString, port: checkPort }),
);
