import { kubeApiserver, type ApiServerView } from '../../labs/cluster/apiserver/apiserver.ts';
import { encodeCertificate, type Subject } from '../../labs/cluster/api/index.ts';
import { serveHttp } from '../../labs/cluster/net/http/http.ts';
import { kubeControllerManager } from '../../labs/cluster/controllers/index.ts';
import { etcdPrograms } from '../../labs/cluster/etcd/index.ts';
import { kubeScheduler } from '../../labs/cluster/scheduler/index.ts';
import {
  Kernel,
  Listener,
  never,
  NullStream,
  SECOND,
  wait,
  type Process,
  type Program,
} from '../../labs/cluster/kernel/index.ts';
import { containerdUnit, kubelet, makeContainerd } from '../../labs/cluster/kubelet/index.ts';
import { kubeletUnit } from '../cluster/kubelet/unit.ts';
import { Machine } from '../../labs/cluster/machine/index.ts';
import { accountFlags, authority, pemFiles, sign } from '../cluster/api/certificates.ts';
import { kubeconfig } from '../cluster/api/kubeconfig.ts';
import { shellPrograms, Sink, textStream } from '../shell/run.ts';
import type { RunResult } from '../cluster/etcd/harness.ts';
import type { RecordedCase } from './recorded-case.ts';

/** The working directory of the commands, with the kubeconfigs and certificates. */
const FOLDER = '/root/reference';
export const SERVER = 'https://127.0.0.1:16443';
const ADDRESS = '10.0.0.11';
/** The time limit for one case, in seconds. */
const CASE_MAX = 150;
/** A real shell's delay between commands, in seconds. */
const BETWEEN = 0.05;
/** Seconds until every node is Ready and its pods have settled. */
const SETTLED = 40;

export const users: Readonly<Record<string, Subject>> = {
  admin: { commonName: 'kubernetes-admin', organizations: ['system:masters'] },
  alice: { commonName: 'alice', organizations: ['developers'] },
  manager: { commonName: 'system:kube-controller-manager', organizations: [] },
  scheduler: { commonName: 'system:kube-scheduler', organizations: [] },
};

/** Containers in the recorded cluster ran nothing, whatever their image. */
const hollow: Program = () => wait(never) as ReturnType<Program>;

class AnyImage extends Map<string, Program> {
  override get(_name: string): Program {
    return hollow;
  }
  override has(_name: string): boolean {
    return true;
  }
}

/** The recorded cluster's hollow (fake) kubelets served their port without TLS, so ours do too. */
function servePlainHttp(machine: Machine): void {
  const [served, plain] = [10_250, 10_255];
  machine.netns.filter.translations.add((to) =>
    to.port === served ? { ...to, port: plain } : undefined,
  );
  machine.spawn({
    argv: ['hollow-kubelet'],
    streams: [],
    program: function* (process) {
      serveHttp(process, Listener.open(process, plain) as Listener, (stream) =>
        wait(stream.aborted),
      );
      yield never;
      return 0;
    },
  });
}

/**
 * Reproduces the cluster on which the kubectl cases were recorded: one host that runs etcd, the API
 * server, the controller manager and the scheduler as plain processes, and three hollow nodes whose
 * containers do nothing.
 */
export class ReferenceKubectl {
  readonly kernel = new Kernel('reference-kubectl');
  readonly workstation: Machine;

  constructor() {
    this.workstation = this.#makeMachine('vm', ADDRESS, controlPlaneFiles());
    this.workstation.files.makeDirectory('/var/lib/etcd', true);
    this.#start('etcd', ...etcdFlags);
    const apiserver = this.#start('kube-apiserver', ...apiserverFlags);
    const view = (): ApiServerView | undefined => apiserver.view?.() as ApiServerView | undefined;
    this.#runUntil(() => view()?.isReady === true, 60);
    this.#start('kube-controller-manager', ...managerFlags);
    this.#start('kube-scheduler', `--kubeconfig=${FOLDER}/scheduler.conf`);
    for (const at of [1, 2, 3]) this.#makeNode(`worker-${at}`, `10.0.0.${30 + at}`);
    this.#runFor(SETTLED);
  }

  run({ cmd, files = {}, stdin }: RecordedCase): RunResult {
    const { kernel } = this;
    this.#runFor(BETWEEN);
    for (const [name, text] of Object.entries(files)) {
      this.workstation.files.write(`${FOLDER}/${name}`, text);
    }
    const [out, err] = [new Sink(), new Sink()];
    const startUs = kernel.nowUs;
    const process = this.workstation.spawn({
      program: shellPrograms.get('/bin/bash')!,
      argv: ['bash', '-c', cmd],
      env: { PATH: '/usr/local/bin:/usr/bin:/bin', HOME: '/root', KUBECONFIG: 'admin.conf' },
      cwd: FOLDER,
      streams: [textStream(stdin ?? ''), out, err],
    });
    this.#runUntil(() => process.state === 'exited', CASE_MAX);
    if (process.exit === undefined) process.signal('SIGKILL');
    const seconds = (kernel.nowUs - startUs) / SECOND;
    return { stdout: out.text, stderr: err.text, code: process.exit?.code ?? -1, seconds };
  }

  #runFor(seconds: number): void {
    this.kernel.run(this.kernel.nowUs + seconds * SECOND);
  }

  #runUntil(holds: () => boolean, seconds: number): void {
    const endUs = this.kernel.nowUs + seconds * SECOND;
    while (!holds() && this.kernel.nowUs < endUs) this.kernel.run(this.kernel.nowUs + 1_000);
  }

  #start(name: string, ...flags: string[]): Process {
    const streams = [new NullStream(), new NullStream(), new NullStream()];
    return this.workstation.spawn({
      program: daemons[name]!,
      argv: [name, ...flags],
      streams,
    });
  }

  #makeNode(name: string, address: string): void {
    const wants = '/etc/systemd/system/multi-user.target.wants';
    const subject = { commonName: `system:node:${name}`, organizations: ['system:nodes'] };
    const machine = this.#makeMachine(name, address, {
      '/etc/systemd/system/containerd.service': containerdUnit,
      '/etc/systemd/system/kubelet.service': kubeletUnit,
      [`${wants}/containerd.service`]: '',
      [`${wants}/kubelet.service`]: '',
      '/var/lib/kubelet/config.yaml':
        'apiVersion: kubelet.config.k8s.io/v1beta1\nclusterDNS: [10.96.0.10]\n' +
        'kind: KubeletConfiguration\n',
      '/etc/kubernetes/kubelet.conf': kubeconfig('node', `https://${ADDRESS}:16443`),
      ...pemFiles('/etc/kubernetes/pki/ca', authority),
      ...pemFiles('/etc/kubernetes/pki/node', sign(subject)),
    });
    servePlainHttp(machine);
  }

  #makeMachine(name: string, address: string, files: Readonly<Record<string, string>>): Machine {
    const programs = new Map([
      ...shellPrograms,
      ['/usr/bin/containerd', makeContainerd(new AnyImage())] as const,
      ['/usr/bin/kubelet', kubelet] as const,
    ]);
    const machine = new Machine(this.kernel, { name, addresses: [address], programs, files });
    machine.boot();
    return machine;
  }
}

const daemons: Readonly<Record<string, Program>> = {
  etcd: etcdPrograms.get('/usr/bin/etcd')!,
  'kube-apiserver': kubeApiserver,
  'kube-controller-manager': kubeControllerManager,
  'kube-scheduler': kubeScheduler,
};

const etcdFlags = [
  ...['--name=lab', '--data-dir=/var/lib/etcd', '--initial-cluster=lab=http://127.0.0.1:2380'],
  ...['--listen-peer-urls=http://127.0.0.1:2380', '--listen-client-urls=http://127.0.0.1:2379'],
  '--initial-advertise-peer-urls=http://127.0.0.1:2380',
  '--advertise-client-urls=http://127.0.0.1:2379',
];

const apiserverFlags = [
  ...[`--advertise-address=${ADDRESS}`, '--secure-port=16443', '--authorization-mode=Node,RBAC'],
  ...['--etcd-servers=http://127.0.0.1:2379', '--enable-admission-plugins=NodeRestriction'],
  ...['--service-cluster-ip-range=10.96.0.0/16', '--enable-bootstrap-token-auth'],
  // The recorded nodes had only IP addresses, no hostnames.
  '--kubelet-preferred-address-types=InternalIP',
  `--client-ca-file=${FOLDER}/pki/ca.crt`,
  `--tls-cert-file=${FOLDER}/pki/apiserver.crt`,
  `--tls-private-key-file=${FOLDER}/pki/apiserver.key`,
  ...accountFlags(`${FOLDER}/pki/apiserver.key`),
];

const managerFlags = [
  ...[`--kubeconfig=${FOLDER}/manager.conf`, '--use-service-account-credentials'],
  ...['--cluster-cidr=10.244.0.0/16', '--allocate-node-cidrs'],
];

/** A ConfigMap with `size` bytes of data, for exceeding the object and request size limits. */
export function largeFile(name: string, size: number): string {
  const metadata = { name };
  const data = { big: 'x'.repeat(size) };
  return JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data });
}

function controlPlaneFiles(): Record<string, string> {
  const serving = sign({ commonName: 'kube-apiserver', organizations: [] }, [ADDRESS, '127.0.0.1']);
  return {
    ...pemFiles(`${FOLDER}/pki/ca`, authority),
    ...pemFiles(`${FOLDER}/pki/apiserver`, serving),
    ...Object.assign(
      {},
      ...Object.entries(users).map(([name, subject]) => ({
        ...pemFiles(`${FOLDER}/pki/${name}`, sign(subject)),
        [`${FOLDER}/${name}.conf`]: kubeconfig(name, SERVER),
      })),
    ),
    // The recording host had Debian's bundle of public CAs, none of which is the cluster's.
    '/etc/ssl/certs/ca-certificates.crt': encodeCertificate(
      sign({ commonName: 'Public CA', organizations: [] }),
    ),
    [`${FOLDER}/huge.json`]: largeFile('huge', 1_200_000),
    [`${FOLDER}/huge2.json`]: largeFile('huge2', 3_200_000),
    [`${FOLDER}/badtoken.conf`]: kubeconfig('bad', SERVER, 'token: not-a-real-token'),
    [`${FOLDER}/anon.conf`]: kubeconfig('anon', SERVER, ''),
  };
}
