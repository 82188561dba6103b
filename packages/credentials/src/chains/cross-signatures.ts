import type { X509Certificate } from "node:crypto";
import { invalidSetting } from "../invalid-setting.ts";
import { isSelfSigned, validityProblem } from "../stores/certificates.ts";

/**
 * Removes the certificates with which two CAs have signed each other, if their self-signed ones are trusted too. After
 * a handshake, Node.js follows the issuers in the truststore until one is its own, so a cycle would hang the thread.
 *
 * @throws ServerError if a cycle remains.
 */
export function withoutCycles(certificates: readonly X509Certificate[], setting: string): X509Certificate[] {
  const hasRoot = ({ subject, publicKey }: X509Certificate) =>
    certificates.some(
      (root) =>
        root.subject === subject &&
        root.publicKey.equals(publicKey) &&
        isSelfSigned(root) &&
        validityProblem(root) === undefined,
    );
  const redundant = inCycles(certificates).filter(hasRoot);
  const kept = certificates.filter((each) => !redundant.includes(each));
  const [cyclic] = inCycles(kept);
  if (cyclic === undefined) return kept;
  throw invalidSetting(
    setting,
    `the CA ${cyclic.subject.replaceAll("\n", ", ")} and its issuer have signed each other's certificates; add a ` +
      "valid self-signed certificate of either, or remove one of the two",
  );
}

function inCycles(certificates: readonly X509Certificate[]): X509Certificate[] {
  const issued = certificates.filter((each) => !each.checkIssued(each));
  const issuers = new Map(issued.map((each) => [each, issued.filter((issuer) => each.checkIssued(issuer))]));
  return issued.filter((start) => {
    const above = new Set(issuers.get(start));
    for (const each of above) for (const issuer of issuers.get(each)!) above.add(issuer);
    return above.has(start);
  });
}
