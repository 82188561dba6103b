/**
 * Codecs for the KRaft metadata records that the import uses. Unused tagged fields are omitted. Transaction records
 * enclose groups of records that apply atomically (KIP-866).
 */
import {
  array,
  bool,
  bytes,
  Codec,
  type Fields,
  float64,
  type Infer,
  int8,
  int32,
  int64,
  Reader,
  string,
  uuid,
} from "@chronik/kafka-protocol";

const ids = () => array({ of: int32() });
/** A tagged list of broker ids, null if unchanged or never set. */
function changedIds(tag: number) {
  return array({ of: int32(), nullable: true, default: null, tag });
}

const topic = codec("TopicRecord", { name: string(), topicId: uuid() });
const partition = codec("PartitionRecord", {
  partitionId: int32(),
  topicId: uuid(),
  replicas: ids(),
  isr: ids(),
  removingReplicas: ids(),
  addingReplicas: ids(),
  leader: int32(),
  leaderEpoch: int32(),
  partitionEpoch: int32(),
  directories: array({ of: uuid(), versions: "1+" }),
  eligibleLeaderReplicas: changedIds(1),
  lastKnownElr: changedIds(2),
});
const config = codec("ConfigRecord", {
  resourceType: int8(),
  resourceName: string(),
  name: string(),
  value: string({ nullable: true }),
});
const partitionChange = codec("PartitionChangeRecord", {
  partitionId: int32(),
  topicId: uuid(),
  isr: changedIds(0),
  leader: int32({ default: -2, tag: 1 }),
  replicas: changedIds(2),
  removingReplicas: changedIds(3),
  eligibleLeaderReplicas: changedIds(6),
  lastKnownElr: changedIds(7),
});
const removeTopic = codec("RemoveTopicRecord", { topicId: uuid() });
const delegationToken = codec("DelegationTokenRecord", {
  owner: string(),
  requester: string(),
  renewers: array({ of: string() }),
  issueTimestamp: int64(),
  maxTimestamp: int64(),
  expirationTimestamp: int64(),
  tokenId: string(),
});
const scramCredential = codec("UserScramCredentialRecord", {
  name: string(),
  mechanism: int8(),
  salt: bytes(),
  storedKey: bytes(),
  serverKey: bytes(),
  iterations: int32(),
});
const clientQuota = codec("ClientQuotaRecord", {
  entity: array({ of: { entityType: string(), entityName: string({ nullable: true }) } }),
  key: string(),
  value: float64(),
  remove: bool(),
});
const producerIds = codec("ProducerIdsRecord", { brokerId: int32(), brokerEpoch: int64(), nextProducerId: int64() });
const acl = codec("AccessControlEntryRecord", {
  id: uuid(),
  resourceType: int8(),
  resourceName: string(),
  patternType: int8(),
  principal: string(),
  host: string(),
  operation: int8(),
  permissionType: int8(),
});
const removeAcl = codec("RemoveAccessControlEntryRecord", { id: uuid() });
const removeScramCredential = codec("RemoveUserScramCredentialRecord", { name: string(), mechanism: int8() });
const removeDelegationToken = codec("RemoveDelegationTokenRecord", { tokenId: string() });
const nothing = codec("TransactionRecord", {});

/** Keyed by Kafka's record type. */
const KINDS = {
  2: ["topic", topic],
  3: ["partition", partition],
  4: ["config", config],
  5: ["partitionChange", partitionChange],
  9: ["removeTopic", removeTopic],
  10: ["delegationToken", delegationToken],
  11: ["scramCredential", scramCredential],
  14: ["clientQuota", clientQuota],
  15: ["producerIds", producerIds],
  18: ["acl", acl],
  19: ["removeAcl", removeAcl],
  22: ["removeScramCredential", removeScramCredential],
  23: ["begin", nothing],
  24: ["end", nothing],
  25: ["abort", nothing],
  26: ["removeDelegationToken", removeDelegationToken],
} as const;

type Kinds = (typeof KINDS)[keyof typeof KINDS];

export type MetadataRecord = {
  [Kind in Kinds as Kind[0]]: { readonly kind: Kind[0] } & Readonly<FieldsOf<Kind[1]>>;
}[Kinds[0]];

type FieldsOf<Of> = Of extends Codec<infer F> ? Infer<F> : never;

/** The only frame version that exists. */
const FRAME_VERSION = 1;

/**
 * Returns null for record types that are not imported.
 *
 * @throws ProtocolError if the record is malformed.
 */
export function decodeMetadataRecord(value: Uint8Array): MetadataRecord | null {
  const reader = new Reader(value);
  const frameVersion = reader.uvarint();
  if (frameVersion !== FRAME_VERSION) throw new Error(`unsupported metadata record frame version ${frameVersion}`);
  const known = KINDS[reader.uvarint() as keyof typeof KINDS];
  const version = reader.uvarint();
  if (known === undefined) return null;
  const [kind, codec] = known;
  return { kind, ...codec.read(reader, version) } as MetadataRecord;
}

/** As of Kafka 4.4, none of these records has a version above 2. */
function codec<F extends Fields>(name: string, fields: F): Codec<F> {
  return new Codec({ name, versions: "0-2", flexible: "0+", fields });
}
