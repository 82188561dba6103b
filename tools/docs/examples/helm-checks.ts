// Checks what the chart rejects, and what it keeps from one installation to the next.
import assert from "node:assert/strict";
import { type Namespace, RELEASE } from "./helm-namespace.ts";

const STATE = `${RELEASE}-state`;

const NO_SASL = { sasl: { enabled: false } };
const OPEN = { enabled: true, allowUnauthenticated: true };
const AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
const RACK = { enabled: true, source: "pod" };

const INVALID: [object, RegExp][] = [
  [{ image: { repository: "" } }, /image.repository is required/],
  [{ existingSecret: "" }, /existingSecret is required without a connection/],
  [{ sasl: { enabled: "auto" } }, /sasl.enabled must be true or false/],
  [{ sasl: { enabled: "false" } }, /schema.*enabled/s],
  [{ replicaCount: 5 }, /schema.*replicaCount/s],
  [{ sasl: { enable: true } }, /schema.*enable/s],
  [{ tls: { enabled: "false" } }, /schema.*enabled/s],
  [{ initialVoters: 2 }, /schema.*initialVoters/s],
  [{ replicas: 1 }, /leaves out node 1, which is an initial voter/],
  [{ replicas: 1, initialVoters: 1 }, /Set minInsyncReplicas=1/],
  [{ initialVoters: 1 }, /node 0 would start a second cluster/],
  [{ removedNodes: [1] }, /node 1 is in removedNodes/],
  [{ tls: { enabled: true } }, /tls.enabled needs a certificate/],
  [{ tls: { existingSecret: "tls" } }, /Set tls.enabled=true/],
  [{ backup: { existingSecret: "s3" } }, /Set backup.url/],
  [{ backup: { url: "file:///backup" } }, /is not on a mounted volume/],
  [
    {
      backup: { url: "file:///backup" },
      extraVolumes: [{ name: "scratch", emptyDir: {} }],
      extraVolumeMounts: [{ name: "scratch", mountPath: "/backup" }],
    },
    /outlasts the pod/,
  ],
  [{ podLabels: { "app.kubernetes.io/name": "kafka" } }, /Remove it from podLabels/],
  [{ config: { "chronik.admin.port": 0 } }, /Remove chronik.admin.port from config/],
  [{ extraEnv: [{ name: "KAFKA_CONTROLLER_QUORUM_VOTERS", value: "" }] }, /use initialVoters/],
  [{ config: { "chronik.founding.users": "" } }, /use sasl.adminUser/],
  [{ enabled: false }, /condition: chronik.enabled/],
  [{ commonLabels: { "app.kubernetes.io/instance": "a" } }, /Remove it from commonLabels/],
  [{ serviceAccountName: "a", serviceAccount: { name: "b" } }, /serviceAccount.name differ/],
  [{ serviceAccount: { annotations: { role: "a" } } }, /Set serviceAccount.create=true/],
  [{ external: { enabled: true } }, /Set sasl.enabled=true/],
  [{ external: { ...OPEN, tlsSecret: "tls" } }, /Set external.domain or external.hosts/],
  [{ external: { ...OPEN, domain: "a", hosts: ["b"] } }, /are both set/],
  [{ external: { ...OPEN, hosts: ["a:9094"] } }, /schema.*hosts/s],
  [{ external: { ...OPEN, hosts: ["a", "b"] } }, /external.hosts needs an entry for each of the 3 nodes/],
  [{ external: { ...OPEN, type: "LoadBalancer", hosts: ["a", "a", "b"] } }, /would advertise the same address/],
  [{ external: { ...OPEN, sourceRanges: ["10.0.0.0/8"] } }, /does not apply external.sourceRanges to node ports/],
  [{ external: { ...OPEN, hosts: ["a"], externalTrafficPolicy: "Local" } }, /externalTrafficPolicy=Cluster/],
  [{ rackAwareness: { ...RACK, label: "rack" } }, /Set rackAwareness.source=node/],
  [{ rackAwareness: RACK, config: { "broker.rack": "a" } }, /rackAwareness sets it/],
  [{ rackAwareness: RACK, podLabels: { "topology.kubernetes.io/zone": "a" } }, /must come from the pod's host/],
  [{ topics: [{ name: "a" }, { name: "a" }] }, /lists a twice/],
  [{ topics: [{ name: "a", replicationFactor: 4 }] }, /Lower its replicationFactor/],
  [{ topics: [{ name: "a", replicationFactor: 2 }] }, /topic a needs a replication factor above 2/],
  [{ topics: [{ name: "a" }], config: { "default.replication.factor": 2 } }, /topic a needs a replication factor/],
  [{ backup: { url: "s3://id:se/cret@backups/chronik" } }, /backup.url contains credentials/],
  [{ backup: { url: "s3://backups?endpoint=http://id:secret@minio" } }, /backup.url contains credentials/],
  [{ backup: { url: "s3://backups?region=a&secretKey=b" } }, /backup.url contains credentials/],
  [{ extraEnv: [{ name: "KAFKA_KRAFT_CLUSTER_ID", value: "a" }] }, /use clusterId/],
  [
    {
      external: { ...OPEN, domain: "a", tlsSecret: "tls" },
      config: { "listener.name.external.ssl.keystore.location": "/a" },
    },
    /use external.tlsSecret/,
  ],
];

export async function checkInvalidValues(namespace: Namespace): Promise<void> {
  const render = (values: object) =>
    namespace.helm("template", { existingSecret: "mine", ...NO_SASL, ...values }, RELEASE);
  assert.equal(await render({}), await render({}), "the manifests differ between two renderings");
  for (const [values, message] of INVALID) await assert.rejects(render(values), message, JSON.stringify(values));
}

export async function checkLifecycle(namespace: Namespace): Promise<void> {
  const policy = () => namespace.get("ConfigMap", STATE).data["bootstrap-policy"];
  const identity = () => [namespace.get("Secret").data, namespace.get("StatefulSet").spec.template];
  const secure = { sasl: { enabled: true } };
  const apply = (values: object) => namespace.apply({ ...secure, ...values });

  await apply({});
  const first = identity();
  await apply({});
  assert.equal(policy(), "all", "a cluster that never started must still be able to");
  namespace.markReady();
  await apply({ replicas: 5 });
  assert.equal(policy(), "never");
  assert.deepEqual(identity(), first, "scaling changes the secret or restarts the pods");

  await assert.rejects(apply({ replicas: 4 }), /leaves out node 4, which may have the only copy/);
  await assert.rejects(apply({ replicas: 5, initialVoters: 5 }), /initialVoters cannot change from 3 to 5/);
  await assert.rejects(apply({ replicas: 5, clusterId: "other" }), /clusterId cannot change/);
  await assert.rejects(apply({ replicas: 5, ...NO_SASL }), /from SASL_PLAINTEXT to PLAINTEXT/);
  namespace.addSecret("mine", { "cluster-secret": "another", "admin-token": "token" });
  await assert.rejects(apply({ replicas: 5, existingSecret: "mine" }), /has no key admin-password/);
  namespace.addSecret("mine", { "cluster-secret": "another", "admin-token": "token", "admin-password": 'a"b,c]' });
  await assert.rejects(apply({ replicas: 5, existingSecret: "mine" }), /cannot read the admin-password/);
  await assert.rejects(apply({ replicas: 5, existingSecret: "mistyped" }), /lacks the cluster secret/);

  namespace.uninstall();
  await assert.rejects(apply({}), /leaves out node 3/);
  await apply({ removedNodes: [3, 4] });
  assert.equal(policy(), "never");
  assert.deepEqual(identity(), first, "a reinstallation changes the secret or the pods");

  namespace.uninstall();
  namespace.delete("Secret");
  await assert.rejects(apply({ replicas: 5 }), /the cluster chronik exists, but the Secret chronik does not/);
  for (let id = 0; id < 5; id++) namespace.delete("PersistentVolumeClaim", `data-${RELEASE}-${id}`);
  await assert.rejects(apply({}), /kubectl delete configmap chronik-state/);
  namespace.delete("ConfigMap", STATE);
  await apply({});
  assert.equal(policy(), "all");
  assert.notDeepEqual(identity()[0], first[0]);
}

export async function checkAuthentication(namespace: Namespace): Promise<void> {
  const state = () => namespace.get("ConfigMap", STATE).data;
  const identity = () => [namespace.get("Secret").data, namespace.get("StatefulSet").spec.template];
  const expectKept = async () => {
    const before = identity();
    await namespace.apply({});
    assert.deepEqual(identity(), before, "an upgrade changes the credentials or the pods");
    namespace.uninstall();
    await namespace.apply({});
    assert.deepEqual(identity(), before, "a reinstallation changes the credentials or the pods");
  };

  const notes = await namespace.helm("install", {}, RELEASE, "--dry-run=server", "--disable-openapi-validation");
  assert.match(notes, /The first user is admin.*get secret chronik .*\{\{index .data "admin-password"/s);
  await namespace.apply({});
  assert.deepEqual([state().protocol, state().acls], ["SASL_PLAINTEXT", "on"]);
  await expectKept();

  // The state that the earlier default leaves.
  await namespace.apply({ ...NO_SASL, changeProtocolTo: "PLAINTEXT", confirmAclsOff: true });
  await namespace.apply(NO_SASL);
  await expectKept();
  await assert.rejects(namespace.apply({ sasl: { enabled: true } }), /changeProtocolTo=SASL_PLAINTEXT/);

  const open = namespace.get("ConfigMap", STATE);
  namespace.delete("ConfigMap", STATE);
  await assert.rejects(namespace.apply({}), /sasl.enabled must be true or false/);
  namespace.add(open);
  namespace.uninstall();
  for (let id = 0; id < 3; id++) namespace.delete("PersistentVolumeClaim", `data-${RELEASE}-${id}`);
  await namespace.apply({});
  assert.equal(state().protocol, "SASL_PLAINTEXT", "a new cluster inherits the protocol of a deleted one");
}

export async function checkConfirmations(namespace: Namespace): Promise<void> {
  const variables = () => namespace.get("StatefulSet").spec.template.spec.containers[0].env.map(({ name }) => name);
  const backup = { url: "s3://backups/chronik" };
  const backupOff = /turn off the backup to s3:\/\/backups\/chronik,.*confirmBackupOff=true/;
  const aclsOff = /turn ACLs off.*confirmAclsOff=true/;

  await namespace.apply({ backup, ...NO_SASL });
  await assert.rejects(namespace.apply({}), backupOff);
  await assert.rejects(namespace.apply({ confirmAclsOff: true }), backupOff);
  await assert.rejects(namespace.apply({ backup: { url: "s3://backups/other" } }), /move the backup away/);
  namespace.uninstall();
  await assert.rejects(namespace.apply({}), backupOff);
  await namespace.apply({ confirmBackupOff: true });
  assert.ok(!variables().includes("KAFKA_REMOTE_STORAGE_URL"));
  // A confirmation is needed only once.
  await namespace.apply({});

  const withoutAcls = { sasl: { enabled: true, acls: false } };
  await namespace.apply({ sasl: { enabled: true }, changeProtocolTo: "SASL_PLAINTEXT" });
  assert.ok(variables().includes("KAFKA_AUTHORIZER_CLASS_NAME"));
  await assert.rejects(namespace.apply(withoutAcls), aclsOff);
  const allowsEveryone = { "allow.everyone.if.no.acl.found": true };
  await assert.rejects(namespace.apply({ sasl: { enabled: true }, config: allowsEveryone }), aclsOff);
  await assert.rejects(namespace.apply({ sasl: { enabled: true, adminUser: "ops" } }), /changeAdminUserTo=ops/);
  await assert.rejects(namespace.apply({ ...NO_SASL, changeProtocolTo: "PLAINTEXT" }), aclsOff);
  const sasl = { enabled: true };
  await assert.rejects(namespace.apply({ sasl, config: { "authorizer.class.name": "" } }), aclsOff);
  await assert.rejects(namespace.apply({ sasl, extraEnv: [{ name: "KAFKA_CFG_AUTHORIZER_CLASS_NAME" }] }), aclsOff);
  await namespace.apply({ ...withoutAcls, config: { "authorizer.class.name": AUTHORIZER } });
  namespace.uninstall();
  await assert.rejects(namespace.apply({ ...withoutAcls, confirmBackupOff: true }), aclsOff);
  await namespace.apply({ ...withoutAcls, confirmAclsOff: true });
  // It is set to an empty value, without which the cluster would keep its authorizer.
  assert.ok(variables().includes("KAFKA_AUTHORIZER_CLASS_NAME"));
  await namespace.apply(withoutAcls);
  assert.ok(!variables().includes("KAFKA_AUTHORIZER_CLASS_NAME"));

  // Turning either on needs no confirmation.
  await namespace.apply({ sasl: { enabled: true }, backup });
}

export async function checkExternalChanges(namespace: Namespace): Promise<void> {
  const apply = (external: object, more?: object) =>
    namespace.apply({ external: { ...OPEN, domain: "a", ...external }, ...more });
  const restricted = { type: "LoadBalancer", sourceRanges: ["203.0.113.0/24"] };
  await apply({ ...restricted, tlsSecret: "tls" });
  await assert.rejects(apply(restricted, { changeProtocolTo: "PLAINTEXT" }), /confirmExternalTlsOff=true/);
  await apply({ ...restricted, allocateLoadBalancerNodePorts: false }, { confirmExternalTlsOff: true });
  await assert.rejects(apply(restricted), /open node ports/);
  await assert.rejects(apply({}), /instead of only 203.0.113.0\/24.*confirmSourceRangesOff=true/);
  await apply({}, { confirmSourceRangesOff: true });
  await apply({});
  await assert.rejects(apply({ firstNodePort: 31091 }), /node port 31091, which the Service chronik-1-external has/);
  await apply({ firstNodePort: 31093 });

  const values = { existingSecret: "mine", ...NO_SASL, external: { domain: "a" } };
  const notes = await namespace.helm("install", values, RELEASE, "--dry-run=client", "--disable-openapi-validation");
  assert.match(notes, /no effect, because external.enabled is false/);
}

export async function checkNamesAndPersistence(namespace: Namespace): Promise<void> {
  const ephemeral = { persistence: { enabled: false } };
  await namespace.apply(ephemeral);
  assert.deepEqual(namespace.list("PersistentVolumeClaim"), []);
  namespace.markReady();
  await namespace.apply(ephemeral);
  assert.equal(namespace.get("ConfigMap", STATE).data["bootstrap-policy"], "all");
  await assert.rejects(namespace.apply({}), /runs without persistence/);

  namespace.uninstall();
  await namespace.apply({});
  await namespace.apply({ fullnameOverride: RELEASE });
  await assert.rejects(namespace.apply({ nameOverride: "kafka" }), /rename the cluster from chronik to chronik-kafka/);
  await assert.rejects(namespace.apply({ nameOverride: "kafka", fullnameOverride: RELEASE }), /change the label/);
  namespace.uninstall();
  await assert.rejects(namespace.apply({ fullnameOverride: "kafka" }), /rename the cluster from chronik to kafka/);
  await assert.rejects(namespace.apply(ephemeral), /would start an empty cluster/);

  namespace.delete("ConfigMap", STATE);
  await namespace.apply({ fullnameOverride: "kafka" });
  await assert.rejects(namespace.apply({}), /rename the cluster from kafka to chronik/);
}
