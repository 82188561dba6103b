// The members of the chart's Kubernetes objects that the checks read. A member that only some objects have is not
// marked as optional if the check that reads it must fail without it.

type Strings = Record<string, string>;

export interface Metadata {
  name: string;
  labels?: Strings;
  annotations?: Strings;
}

export interface KeyReference {
  name: string;
  key: string;
}

export interface HttpGet {
  path: string;
  port: string;
  scheme: string;
}

export type ProbeName = "startupProbe" | "readinessProbe" | "livenessProbe";

interface Probe {
  httpGet: HttpGet;
  periodSeconds: number;
  failureThreshold: number;
  terminationGracePeriodSeconds: number;
}

export interface ContainerSpec extends Record<ProbeName, Probe> {
  command?: string[];
  args?: string[];
  env: {
    name: string;
    value?: string;
    valueFrom?: { secretKeyRef?: KeyReference; configMapKeyRef?: KeyReference; fieldRef?: { fieldPath: string } };
  }[];
  ports: { name: string; containerPort: number }[];
  volumeMounts: { name: string; mountPath: string }[];
  lifecycle: { preStop: { exec: { command: string[] } } };
  securityContext: object;
}

interface VolumeSource {
  configMap?: { name: string };
  serviceAccountToken?: { path: string };
}

export interface Volume extends VolumeSource {
  name: string;
  secret?: { secretName: string; items?: { key: string; path: string }[] };
  projected?: { sources: VolumeSource[] };
}

export interface PodSpec {
  containers: [ContainerSpec];
  initContainers?: ContainerSpec[];
  volumes: Volume[];
  affinity: object;
  topologySpreadConstraints: [{ labelSelector: object }];
  imagePullSecrets: object[];
  serviceAccountName: string;
}

interface PodTemplate {
  metadata: Required<Metadata>;
  spec: PodSpec;
}

interface StatefulSet {
  spec: {
    replicas: number;
    selector: { matchLabels: Strings };
    serviceName: string;
    podManagementPolicy: string;
    template: PodTemplate;
    volumeClaimTemplates?: Manifest<"PersistentVolumeClaim">[];
  };
  status?: { readyReplicas: number };
}

interface ScrapeEndpoint extends HttpGet {
  authorization: { credentials: KeyReference };
  tlsConfig: { ca: { secret: KeyReference }; serverName: string };
}

interface Bodies {
  ClusterRole: { rules: object[] };
  ClusterRoleBinding: { subjects: [{ name: string }] };
  ConfigMap: { data: Strings };
  Job: { spec: { template: PodTemplate } };
  PersistentVolumeClaim: object;
  PodDisruptionBudget: object;
  Role: { rules: [{ resourceNames: string[] }] };
  RoleBinding: { subjects: [{ name: string }] };
  Secret: { data: Strings };
  Service: {
    spec: {
      selector: Strings;
      ports: [{ nodePort: number; targetPort: string }];
      loadBalancerSourceRanges?: string[];
      publishNotReadyAddresses?: boolean;
    };
  };
  ServiceAccount: object;
  ServiceMonitor: { spec: { endpoints: [ScrapeEndpoint] } };
  StatefulSet: StatefulSet;
}

export type Kind = keyof Bodies;

export type Manifest<Of extends Kind = Kind> = { apiVersion?: string; kind: Of; metadata: Metadata } & Bodies[Of];

export function ofKind<Of extends Kind>(objects: readonly Manifest[], kind: Of): Manifest<Of>[] {
  return objects.filter((object) => object.kind === kind) as Manifest<Of>[];
}
