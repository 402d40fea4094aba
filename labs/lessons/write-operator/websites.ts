/* What the checks read about a Website and the objects that an operator makes for it. */
import {
  isEstablished,
  parseTimestamp,
  type CustomResourceDefinition,
  type Deployment,
  type KubeObject,
} from '../../cluster/api/index.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { readObject, wallSecondsOf } from '../kit/checks/api-objects.ts';
import { findStarts } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { keyExists, ensure, type Start } from '../kit/starts/starts.ts';

export interface Website extends KubeObject {
  spec: { message: string; replicas: number };
  status?: { readyReplicas?: number; observedGeneration?: number };
}

export const START_OPERATOR = /node (-\S+ )*\S+\.ts\b/;
const DEFINITION = '/registry/apiextensions.k8s.io/customresourcedefinitions/websites.example.com';

export const siteKey = (name: string): string => `/registry/example.com/websites/default/${name}`;
export const deploymentKey = (name: string): string => `/registry/deployments/default/${name}`;

export const withHello: readonly Start[] = [
  ensure(isDefined, 'kubectl apply -f website-crd.yaml; sleep 1'),
  keyExists(siteKey('hello'), 'kubectl apply -f website.yaml'),
];

export function isDefined(view: LabView): boolean {
  const crd = readObject<CustomResourceDefinition>(view, DEFINITION);
  return crd !== undefined && isEstablished(crd);
}

export function findHello(view: LabView): Website | string {
  if (!isDefined(view)) return 'The cluster has no Website type. Apply `website-crd.yaml`.';
  const site = readObject<Website>(view, siteKey('hello'));
  return site ?? 'There is no Website `hello`. Apply `website.yaml`.';
}

/** True if the object has a field manager other than kubectl and the control plane. */
export function isFromProgram({ metadata }: KubeObject): boolean {
  return (metadata.managedFields ?? []).some(({ manager }) => !/^kube(ctl|-)/.test(manager));
}

/** The last `count` versions of an object in etcd, oldest first, including deleted versions. */
export function versionsOf<T = KubeObject>(view: LabView, key: string, count: number): T[] {
  const values = (view.history?.(key) ?? []).filter((value) => value.startsWith('{'));
  return values.slice(-count).map((value) => JSON.parse(value) as T);
}

export function secondsSinceWrite({ scene }: LabView, { metadata }: KubeObject): number {
  const times = (metadata.managedFields ?? []).map(({ time }) => parseTimestamp(time) ?? 0);
  return wallSecondsOf(scene) - Math.max(0, ...times);
}

/** The time since the operator was last started, or restarted by a save. */
export function secondsSinceStart(view: LabView): number {
  const savedAt = view.modifiedAt?.('workstation', '/root/operator.ts') ?? 0;
  const startedUs = findStarts(view, START_OPERATOR).at(-1)?.startedUs ?? 0;
  return Math.min(wallSecondsOf(view.scene) - savedAt, (view.scene.atUs - startedUs) / SECOND);
}

/** True if the reader has saved `operator.ts` since the object was created. */
export function predatesEdit(view: LabView, { metadata }: KubeObject): boolean {
  const savedAt = view.modifiedAt?.('workstation', '/root/operator.ts') ?? 0;
  return Math.floor(savedAt) > (parseTimestamp(metadata.creationTimestamp) ?? 0);
}

export function checkDeployment(view: LabView, site: Website): string | undefined {
  const { spec } = site;
  const deployment = readObject<Deployment>(view, deploymentKey('hello'));
  if (!deployment) return explainMissingDeployment(view, site);
  if (!isFromProgram(deployment)) {
    return 'The Deployment was made with kubectl. Delete it, and let the operator create it.';
  }
  const { replicas, template } = deployment.spec;
  const fix = 'Is the operator running, and does it patch an existing Deployment?';
  if (replicas !== spec.replicas) {
    return `\`hello\` wants ${spec.replicas} replicas, but its Deployment has ${replicas}. ${fix}`;
  }
  if (!template.spec.containers.some(({ args }) => args?.includes(`-text=${spec.message}`))) {
    return `The Deployment doesn’t serve the Website’s message. ${fix}`;
  }
  const isReady = (deployment.status?.readyReplicas ?? 0) === replicas;
  return isReady ? undefined : 'The Deployment matches the Website. Wait for its pods.';
}

function explainMissingDeployment(view: LabView, site: Website): string {
  const [last] = versionsOf(view, deploymentKey('hello'), 1);
  const owners = last?.metadata.ownerReferences ?? [];
  return owners.length > 0 && owners.every(({ uid }) => uid !== site.metadata.uid)
    ? 'The garbage collector deleted the Deployment: its owner’s `uid` isn’t the Website’s.'
    : 'There is no Deployment `hello`. Have the operator create it.';
}

export function checkOwner({ kind, metadata }: KubeObject, site: Website): string | undefined {
  const owner = metadata.ownerReferences?.find(({ uid }) => uid === site.metadata.uid);
  if (!owner) return `The ${kind} \`hello\` has no owner reference with the Website’s \`uid\`.`;
  if (owner.apiVersion === site.apiVersion && owner.kind === site.kind && owner.name === 'hello') {
    return undefined;
  }
  return 'The owner reference must name `example.com/v1`, `Website` and `hello`.';
}
