import {
  encodeBase64,
  encodeCertificate,
  encodeKey,
  type Event,
  type KubeList,
  type KubeObject,
  type Pod,
} from '../../../labs/cluster/api/index.ts';
import { NullStream, type Process } from '../../../labs/cluster/kernel/index.ts';
import { kubeScheduler } from '../../../labs/cluster/scheduler/index.ts';
import { authority, sign } from '../api/certificates.ts';
import { ApiLab } from '../apiserver/harness.ts';

const KUBECONFIG = '/etc/kubernetes/scheduler.conf';
const scheduler = sign({ commonName: 'system:kube-scheduler', organizations: [] });
const pods = '/api/v1/namespaces/default/pods';

/** An API server and a scheduler. Nodes are only API objects, so pods never run. */
export class SchedulerLab extends ApiLab {
  startScheduler(...flags: string[]): Process {
    const { machine } = this.node;
    machine.install(
      KUBECONFIG,
      `apiVersion: v1
kind: Config
clusters:
- name: c
  cluster:
    server: https://${machine.name}:6443
    certificate-authority-data: ${encodeBase64(encodeCertificate(authority))}
users:
- name: u
  user:
    client-certificate-data: ${encodeBase64(encodeCertificate(scheduler))}
    client-key-data: ${encodeBase64(encodeKey({ keyId: scheduler.keyId }))}
contexts:
- name: x
  context: {cluster: c, user: u}
current-context: x
`,
    );
    const argv = ['kube-scheduler', `--kubeconfig=${KUBECONFIG}`, ...flags];
    const streams = [new NullStream(), new NullStream(), new NullStream()];
    return machine.spawn({ program: kubeScheduler, argv, streams });
  }

  addNode(name: string, { cpu = '2', labels = {}, ...spec }: TestNodeOptions = {}): void {
    const metadata = { name, labels: { 'kubernetes.io/hostname': name, ...labels } };
    const allocatable = { cpu, memory: '4Gi', pods: '110' };
    this.#expect('POST', '/api/v1/nodes', { metadata, spec });
    this.#patch(`/api/v1/nodes/${name}/status`, { status: { capacity: allocatable, allocatable } });
  }

  /** Patches a node, for example its labels, taints or `unschedulable`. */
  changeNode(name: string, body: object): void {
    this.#patch(`/api/v1/nodes/${name}`, body);
  }

  addPod(name: string, spec: object = {}, labels: Record<string, string> = {}): void {
    const containers = [{ name: 'app', image: 'app' }];
    this.#expect('POST', pods, { metadata: { name, labels }, spec: { containers, ...spec } });
  }

  /** Adds a pod with a CPU request. */
  addBusyPod(
    name: string,
    cpu: string,
    spec: object = {},
    labels: Record<string, string> = {},
  ): void {
    const containers = [{ name: 'app', image: 'app', resources: { requests: { cpu } } }];
    this.addPod(name, { containers, ...spec }, labels);
  }

  deletePod(name: string): void {
    this.request('DELETE', `${pods}/${name}`, { body: { gracePeriodSeconds: 0 } });
  }

  /** Maps each pod's name to its node, or to '' if it isn't scheduled. */
  get nodesByPod(): Record<string, string> {
    const list = JSON.parse(this.request('GET', pods).body) as KubeList<Pod>;
    return Object.fromEntries(
      list.items.map(({ metadata, spec }) => [metadata.name!, spec.nodeName ?? '']),
    );
  }

  /** Returns the messages of a pod's events, oldest first. */
  messagesOf(name: string): string[] {
    const path = '/api/v1/namespaces/default/events';
    const query = { fieldSelector: `involvedObject.name=${name}` };
    const list = JSON.parse(this.request('GET', path, { query }).body) as KubeList<Event>;
    return list.items.map(({ message = '' }) => message);
  }

  #expect(method: 'POST', path: string, body: object): KubeObject {
    const answer = this.request(method, path, { body });
    if (answer.status !== 201) throw new Error(answer.body);
    return JSON.parse(answer.body) as KubeObject;
  }

  #patch(path: string, body: object): void {
    const contentType = 'application/strategic-merge-patch+json';
    const answer = this.request('PATCH', path, { body, contentType });
    if (answer.status !== 200) throw new Error(answer.body);
  }
}

interface TestNodeOptions {
  readonly cpu?: string;
  readonly labels?: Record<string, string>;
  readonly taints?: readonly object[];
  readonly unschedulable?: boolean;
}
