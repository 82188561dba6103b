/** Encodes a `saslname` of RFC 5802, in which `=2C` is a comma and `=3D` an equals sign. */
export function toSaslName(name: string): string {
  return name.replaceAll("=", "=3D").replaceAll(",", "=2C");
}

/** Decodes a `saslname`. Returns null if it is invalid. */
export function fromSaslName(text: string): string | null {
  if (text === "" || /[,\0]|=(?!2C|3D)/.test(text)) return null;
  return text.replaceAll("=2C", ",").replaceAll("=3D", "=");
}

/**
 * Returns the authorization id from the `gs2-header` (RFC 5801, without its last comma), or an empty string if there is
 * none. Returns null if the header is malformed or requests channel binding.
 */
export function parseAuthorizationId(header: string): string | null {
  if (header === "n,") return "";
  return header.startsWith("n,a=") ? fromSaslName(header.slice(4)) : null;
}
