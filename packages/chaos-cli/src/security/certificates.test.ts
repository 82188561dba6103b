import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { connect, createServer, type TLSSocket } from "node:tls";
import { expect, test } from "vitest";
import { CertificateAuthority, type KeyPair } from "./certificates.ts";

const HOST = "127.0.0.1";

/** Returns OpenSSL's verdict on a server certificate for a client that trusts `ca`. */
async function judge({ certificate, key }: KeyPair, ca: string): Promise<string> {
  const server = createServer({ cert: certificate, key }).listen(0, HOST);
  await once(server, "listening");
  const socket: TLSSocket = connect({ host: HOST, port: (server.address() as AddressInfo).port, ca });
  const verdict = await new Promise<string>((resolve) => {
    socket.once("secureConnect", () => resolve("accepted"));
    socket.once("error", (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
  });
  socket.destroy();
  server.close();
  return verdict;
}

test("a certificate is valid only for its hosts, until it expires, and if its CA is trusted", async () => {
  const [ca, otherCa] = await Promise.all([CertificateAuthority.create("one"), CertificateAuthority.create("another")]);
  const good = await ca.issue({ name: "node", hosts: [HOST, "localhost"] });
  expect(await judge(good, ca.certificate)).toBe("accepted");
  expect(await judge(good, otherCa.certificate)).toBe("UNABLE_TO_VERIFY_LEAF_SIGNATURE");
  const elsewhere = await ca.issue({ name: "node", hosts: ["kafka.example"] });
  expect(await judge(elsewhere, ca.certificate)).toBe("ERR_TLS_CERT_ALTNAME_INVALID");
  const old = await ca.issue({ name: "node", hosts: [HOST], days: -1 });
  expect(await judge(old, ca.certificate)).toBe("CERT_HAS_EXPIRED");
});
