import { createHash } from "node:crypto";

/** The cookie that holds a browser's session id. */
export class SessionCookie {
  readonly #name: string;
  readonly #isSecure: boolean;

  /** Browsers send a host's cookies to all of its ports, so the name includes the cluster and node id. */
  constructor(node: { readonly clusterId: string; readonly nodeId: number }, isSecure: boolean) {
    const cluster = createHash("sha256").update(node.clusterId).digest("hex").slice(0, 8);
    this.#name = `chronik-${cluster}-${node.nodeId}`;
    this.#isSecure = isSecure;
  }

  /** @param header The request's `cookie` header. */
  read(header: string | undefined): string | null {
    for (const part of header?.split(";") ?? []) {
      const [name, value] = part.trim().split("=");
      if (name === this.#name && value !== undefined) return value;
    }
    return null;
  }

  /**
   * Returns a `set-cookie` value that lasts until the browser is closed. It has no `Path`, so the browser limits it to
   * `/api` under the prefix of a proxy, and does not send it to the other applications on the proxy's host.
   */
  write(id: string): string {
    return `${this.#name}=${id}; HttpOnly; SameSite=Strict${this.#isSecure ? "; Secure" : ""}`;
  }
}
