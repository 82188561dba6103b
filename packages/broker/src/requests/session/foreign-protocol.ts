/** The first bytes of HTTP requests. */
const HTTP = /^(GET |POST|PUT |HEAD|DELE|PATC|OPTI|CONN|TRAC|PRI )/;

/**
 * Recognizes TLS and HTTP from first bytes that are not a valid request length. Returns a message with advice, or null.
 *
 * @param bytes At least four bytes.
 */
export function foreignProtocol(bytes: Uint8Array): string | null {
  if (bytes[0] === 0x16 && bytes[1] === 0x03) {
    return (
      "the client speaks TLS to a plaintext listener: set security.protocol=PLAINTEXT on the client, or " +
      "SASL_PLAINTEXT to authenticate"
    );
  }
  if (!HTTP.test(String.fromCharCode(...bytes.subarray(0, 4)))) return null;
  return "the client speaks HTTP to a Kafka listener: use the admin port for HTTP (chronik.admin.port)";
}

/**
 * Recognizes a cluster peer that was given this listener's port by mistake. Its first frame has type 1 or 7
 * (`transport-tcp`), which appears as the high byte of the API key. Returns a message with advice, or null.
 */
export function foreignRequest(apiKey: number): string | null {
  if (apiKey !== 0x0100 && apiKey !== 0x0700) return null;
  return (
    "another node connected to a listener for Kafka clients: give it the port of the " +
    "controller listener (--raft-port)"
  );
}
