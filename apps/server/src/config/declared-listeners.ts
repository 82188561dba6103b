import { parseListenerProtocol, SECURITY_PROTOCOLS, type SecurityProtocol, type Setting } from "@chronik/common";

/** One item of `listeners`, before validation. */
export interface DeclaredListener {
  /** As written, without `://`. */
  readonly name: string;
  /** The whole item, as written. */
  readonly text: string;
  /** Undefined if the protocol map has no valid entry for it. */
  readonly protocol: SecurityProtocol | undefined;
}

export interface DeclaredListeners {
  readonly clients: readonly DeclaredListener[];
  /** Undefined if `listeners` does not contain the controller listener. */
  readonly controller: DeclaredListener | undefined;
  readonly controllerName: string;
  readonly controllerProtocol: SecurityProtocol | undefined;
  /** Whether any listener uses TLS, including the controller, admin and schema registry listeners. */
  readonly usesTls: boolean;
  readonly usesSasl: boolean;
}

/**
 * Reads the listeners without validating them, for decisions that precede validation: what a port flag replaces, and
 * whether a TLS or SASL variable concerns the node. `resolveListeners` reports anything that is invalid.
 *
 * @param settings In order of precedence; the last setting of a name wins.
 */
export function declaredListeners(settings: readonly Setting[]): DeclaredListeners {
  const valueFor = (name: string) => settings.findLast((setting) => setting.name === name)?.value.trim() || undefined;
  const itemsOf = (text: string) => text.split(",").flatMap((item) => item.trim() || []);
  const protocols = new Map<string, SecurityProtocol>(SECURITY_PROTOCOLS.map((protocol) => [protocol, protocol]));
  for (const entry of itemsOf(valueFor("listener.security.protocol.map") ?? "").map(parseListenerProtocol)) {
    if (entry.ok) protocols.set(entry.value.listener, entry.value.protocol);
  }
  const all = itemsOf(valueFor("listeners") ?? "PLAINTEXT://localhost:9092").map((text): DeclaredListener => {
    const name = text.split("://")[0]!;
    return { name, text, protocol: protocols.get(name.toUpperCase()) };
  });
  const controllerName = valueFor("controller.listener.names") ?? "CONTROLLER";
  const controller = all.find(({ name }) => name.toUpperCase() === controllerName.toUpperCase());
  const controllerProtocol = protocols.get(controllerName.toUpperCase());
  const used = [...all.map(({ protocol }) => protocol), controllerProtocol];
  const httpUsesTls = ["chronik.admin.ssl", "chronik.schema.registry.ssl"].some(
    (name) => valueFor(name)?.toLowerCase() === "true",
  );
  return {
    clients: all.filter((listener) => listener !== controller),
    controller,
    controllerName,
    controllerProtocol,
    usesTls: used.some((one) => one?.endsWith("SSL")) || httpUsesTls,
    usesSasl: used.some((one) => one?.startsWith("SASL_")),
  };
}
