/**
 * Permissions on the subjects of the schema registry.
 *
 * Kafka has no resource type for subjects, so their ACLs are topic ACLs on `Subject:<name>`, which every Kafka tool can
 * list. No topic name contains a colon, so they never apply to a topic. They have their own index here, so that a
 * wildcard or a short prefix that was written for topics does not match them.
 */
import type { AclOptions } from "../../config/index.ts";
import { PersistentMap } from "../../metadata/index.ts";
import type { RequestOrigin, ResourceOperation } from "../../ports.ts";
import { AclIndex, type Finding } from "./acl-index.ts";
import {
  ALL_OPERATIONS,
  ANY_RESOURCE,
  CLUSTER,
  OPERATION,
  PERMISSION,
  RESOURCE_TYPE,
  readAcl,
  SUBJECT_PREFIX,
} from "./acls.ts";
import { type Host, hostAt } from "./hosts.ts";

export type SubjectOperation = Extract<
  ResourceOperation,
  "read" | "write" | "delete" | "describeConfigs" | "alterConfigs"
>;

/** The operations that grant each operation. Serializers look up schemas and settings before they register. */
const GRANTED_BY: Readonly<Record<SubjectOperation, readonly SubjectOperation[]>> = {
  read: ["read", "write"],
  write: ["write"],
  delete: ["delete"],
  describeConfigs: ["describeConfigs", "read", "write"],
  alterConfigs: ["alterConfigs"],
};

/** The subjects that serializers derive from a topic name by default. */
const TOPIC_SUBJECT = /^([\w.-]+)-(?:key|value)$/;

type Client = Pick<RequestOrigin, "principal" | "clientHost">;

/**
 * Decides by the ACLs of a subject. If none matches, `T-key` and `T-value` follow the ACLs of the topic `T`. A client
 * that is denied everything on the cluster and on all topics is locked out, whatever the ACLs of a subject allow.
 */
export class SubjectAuthorizer {
  readonly #options: () => AclOptions | undefined;
  readonly #acls: () => PersistentMap<string>;
  readonly #subjects = new AclIndex();
  readonly #others = new AclIndex();
  #indexed: PersistentMap<string> = PersistentMap.of();
  /** The last client address, parsed. A list checks many subjects for one client. */
  #host: { readonly text: string; readonly parsed: Host } | undefined;

  /**
   * @param options Returns the current options, or undefined while everything is allowed.
   * @param acls Returns the current ACLs.
   */
  constructor(options: () => AclOptions | undefined, acls: () => PersistentMap<string>) {
    this.#options = options;
    this.#acls = acls;
  }

  /** @param subject Null stands for the registry's global configuration, which follows the ACLs of the cluster. */
  allows(client: Client, operation: SubjectOperation, subject: string | null): boolean {
    const options = this.#options();
    if (options === undefined || options.superUsers.has(client.principal)) return true;
    this.#refresh();
    const { principal, clientHost } = client;
    if (this.#host?.text !== clientHost) this.#host = { text: clientHost, parsed: hostAt(clientHost) };
    const host = this.#host.parsed;
    const isDeniedAll = (resourceType: number, name: string): boolean =>
      this.#others.find({ principal, host, operation: ALL_OPERATIONS, resourceType }, name).acl?.permissionType ===
      PERMISSION.deny;
    if (isDeniedAll(RESOURCE_TYPE.cluster, CLUSTER) && isDeniedAll(RESOURCE_TYPE.topic, ANY_RESOURCE)) return false;
    const find = (index: AclIndex, resourceType: number, name: string): Finding => {
      const [own, ...implying] = GRANTED_BY[operation].map((each) =>
        index.find({ principal, host, operation: OPERATION[each], resourceType }, name),
      );
      return own!.acl === null ? (implying.find(isAllowed) ?? own!) : own!;
    };
    const findings: Finding[] = [];
    if (subject === null) findings.push(find(this.#others, RESOURCE_TYPE.cluster, CLUSTER));
    else findings.push(find(this.#subjects, RESOURCE_TYPE.topic, SUBJECT_PREFIX + subject));
    const topic = TOPIC_SUBJECT.exec(subject ?? "")?.[1];
    if (topic !== undefined) findings.push(find(this.#others, RESOURCE_TYPE.topic, topic));
    const deciding = findings.find(({ acl }) => acl !== null);
    if (deciding !== undefined) return isAllowed(deciding);
    return options.allowsEveryoneWithoutAcl && findings.every((each) => each.acl === null && each.isFree);
  }

  #refresh(): void {
    const acls = this.#acls();
    if (acls === this.#indexed) return;
    for (const change of PersistentMap.changesBetween(this.#indexed, acls)) {
      const isSubject = readAcl((change.before ?? change.after)!).resourceName.startsWith(SUBJECT_PREFIX);
      (isSubject ? this.#subjects : this.#others).update([change]);
    }
    this.#indexed = acls;
  }
}

function isAllowed({ acl }: Finding): boolean {
  return acl?.permissionType === PERMISSION.allow;
}
