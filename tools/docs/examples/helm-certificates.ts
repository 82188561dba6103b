import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { runCommand } from "./steps.ts";

/**
 * Returns the keys of a Secret as cert-manager writes them, with a new CA. Also leaves them as files in `directory`.
 *
 * @param names The subject alternative names, such as `DNS:localhost,IP:127.0.0.1`.
 */
export async function createCertificate(
  directory: string,
  names: string,
): Promise<Record<"ca.crt" | "tls.key" | "tls.crt" | "tls-combined.pem", string>> {
  mkdirSync(directory, { recursive: true });
  const request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 1";
  await runCommand(`${request} -subj /CN=ca -keyout ca.key -out ca.crt`, directory);
  await runCommand(
    `${request} -CA ca.crt -CAkey ca.key -subj /CN=chronik -addext basicConstraints=CA:FALSE ` +
      `-addext 'subjectAltName=${names}' -keyout tls.key -out tls.crt`,
    directory,
  );
  const read = (file: string) => readFileSync(join(directory, file), "utf8");
  const [ca, key, certificate] = [read("ca.crt"), read("tls.key"), read("tls.crt")];
  return { "ca.crt": ca, "tls.key": key, "tls.crt": certificate, "tls-combined.pem": key + certificate };
}
