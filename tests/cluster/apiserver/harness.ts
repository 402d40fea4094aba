import { kubeApiserver, type ApiServerView } from '../../../labs/cluster/apiserver/apiserver.ts';
import type { Subject } from '../../../labs/cluster/api/index.ts';
import { RestClient, type RestConfig } from '../../../labs/cluster/client/rest/rest.ts';
import type { HttpResponse } from '../../../labs/cluster/net/http/http.ts';
import type { RestError } from '../../../labs/cluster/client/rest/error.ts';
import { etcdPrograms } from '../../../labs/cluster/etcd/member.ts';
import {
  Kernel,
  NullStream,
  SECOND,
  type Process,
  type Program,
  type Task,
} from '../../../labs/cluster/kernel/index.ts';
import { Machine } from '../../../labs/cluster/machine/machine.ts';
import { accountFlags, authority, pemFiles, sign } from '../api/certificates.ts';

const PORT = 6_443;

export const users = {
  admin: { commonName: 'kubernetes-admin', organizations: ['system:masters'] },
  alice: { commonName: 'alice', organizations: ['developers'] },
  kubelet: { commonName: 'system:node:cp-1', organizations: ['system:nodes'] },
} satisfies Record<string, Subject>;

/** Collects what a process writes to standard error. */
class Log extends NullStream {
  text = '';
  override *write(text: string): Task<undefined> {
    this.text += text;
    return undefined;
  }
}

/** A control-plane host. etcd and the API server are plain processes that aren't restarted. */
export interface ControlPlane {
  readonly machine: Machine;
  etcd: Process | undefined;
  apiserver: Process | undefined;
  readonly log: Log;
}

export class ApiLab {
  readonly kernel: Kernel;
  readonly nodes: ControlPlane[] = [];
  readonly workstation: Machine;
  /** Set by tests that cause a panic on purpose. */
  arePanicsExpected = false;
  /** Added to the API server's command line. */
  extraFlags: readonly string[] = [];
  readonly #program: Program;

  constructor(seed: string, size = 1, program = kubeApiserver) {
    this.#program = program;
    this.kernel = new Kernel(seed);
    const addresses = Array.from({ length: size }, (_, at) => `10.0.0.${21 + at}`);
    const hosts = addresses.map((address, at) => `${address} cp-${at + 1}\n`).join('');
    const make = (name: string, address: string, files: Record<string, string>): Machine => {
      const machine = new Machine(this.kernel, {
        name,
        addresses: [address],
        programs: etcdPrograms,
        files: { '/etc/hosts': hosts, ...files },
      });
      machine.boot();
      return machine;
    };
    this.workstation = make('workstation', '10.0.0.5', {});
    for (const [at, address] of addresses.entries()) {
      const name = `cp-${at + 1}`;
      const serving = sign({ commonName: 'kube-apiserver', organizations: [] }, [name, address]);
      const files = { ...pemFiles('/pki/apiserver', serving), ...pemFiles('/pki/ca', authority) };
      const machine = make(name, address, files);
      this.nodes.push({ machine, etcd: undefined, apiserver: undefined, log: new Log() });
    }
  }

  get node(): ControlPlane {
    return this.nodes[0]!;
  }

  startEtcd(...nodes: ControlPlane[]): void {
    const peer = ({ machine }: ControlPlane): string => `http://${machine.addresses[0]}:2380`;
    const cluster = this.nodes.map((node) => `${node.machine.name}=${peer(node)}`).join(',');
    for (const node of nodes.length > 0 ? nodes : this.nodes) {
      const own = `http://${node.machine.addresses[0]}:2379`;
      const argv = [
        '/usr/bin/etcd',
        ...['--name', node.machine.name, '--data-dir', '/var/lib/etcd'],
        ...['--listen-peer-urls', peer(node), '--initial-advertise-peer-urls', peer(node)],
        ...['--listen-client-urls', `${own},http://127.0.0.1:2379`],
        ...['--advertise-client-urls', own, '--initial-cluster', cluster],
      ];
      node.etcd = this.#spawn(node.machine, etcdPrograms.get('/usr/bin/etcd')!, argv, new Log());
    }
  }

  startApiserver(...nodes: ControlPlane[]): void {
    for (const node of nodes.length > 0 ? nodes : this.nodes) {
      const argv = [
        'kube-apiserver',
        `--advertise-address=${node.machine.addresses[0]}`,
        '--etcd-servers=http://127.0.0.1:2379',
        '--client-ca-file=/pki/ca.crt',
        '--tls-cert-file=/pki/apiserver.crt',
        '--tls-private-key-file=/pki/apiserver.key',
        ...accountFlags('/pki/apiserver.key'),
        '--authorization-mode=Node,RBAC',
        '--enable-admission-plugins=NodeRestriction',
        ...this.extraFlags,
      ];
      node.apiserver = this.#spawn(node.machine, this.#program, argv, node.log);
    }
  }

  /**
   * Starts etcd and the API servers and waits until they are ready. Also creates the `default`
   * ServiceAccount, which pods need, because there is no controller manager to create it.
   */
  start(): this {
    this.startEtcd();
    this.startApiserver();
    this.runUntil(() => this.nodes.every((node) => this.view(node)?.isReady));
    const accounts = '/api/v1/namespaces/default/serviceaccounts';
    this.request('POST', accounts, { body: { metadata: { name: 'default' } } });
    return this;
  }

  view(node: ControlPlane): ApiServerView | undefined {
    return node.apiserver?.view?.() as ApiServerView | undefined;
  }

  run(seconds: number): void {
    this.kernel.run(this.kernel.nowUs + seconds * SECOND);
    this.#checkPanics();
  }

  /** Runs the simulation until `holds` returns true. Throws if that takes more than `seconds`. */
  runUntil(holds: () => boolean, seconds = 60): void {
    const endUs = this.kernel.nowUs + seconds * SECOND;
    while (!holds()) {
      if (this.kernel.nowUs >= endUs) throw new Error(`no result within ${seconds} s`);
      this.kernel.run(this.kernel.nowUs + 1_000);
      this.#checkPanics();
    }
  }

  /** Runs `work` as a client of the given user. Returns its result and how long it took. */
  as<T>(
    user: keyof typeof users | 'nobody',
    work: (client: RestClient, process: Process) => Task<T>,
    options: { readonly node?: ControlPlane; readonly seconds?: number } = {},
  ): { readonly result: T; readonly seconds: number } {
    const { node = this.node, seconds = 120 } = options;
    const startUs = this.kernel.nowUs;
    let done: { result: T } | undefined;
    let endUs = startUs;
    const config = this.config(user, node);
    this.workstation.spawn({
      argv: ['client'],
      streams: [],
      program: function* (process): Task<number> {
        done = { result: yield* work(new RestClient(process, config), process) };
        endUs = process.nowUs;
        return 0;
      },
    });
    this.runUntil(() => done !== undefined, seconds);
    return { result: done!.result, seconds: (endUs - startUs) / SECOND };
  }

  /** Sends one request. Throws if there is no HTTP response. */
  request(
    method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE',
    path: string,
    options: Parameters<RestClient['request']>[2] & {
      readonly user?: keyof typeof users | 'nobody';
      readonly node?: ControlPlane;
    } = {},
  ): HttpResponse {
    const { user = 'admin', node = this.node, ...rest } = options;
    const ask = (client: RestClient): Task<HttpResponse | RestError> =>
      client.request(method, path, rest);
    const { result } = this.as(user, ask, { node });
    if ('cause' in result) throw new Error(result.message);
    return result;
  }

  config(user: keyof typeof users | 'nobody', node: ControlPlane): RestConfig {
    return {
      server: `https://${node.machine.name}:${PORT}`,
      userAgent: 'test',
      authorities: [authority],
      isInsecure: false,
      ...(user !== 'nobody' && { certificate: sign(users[user]) }),
    };
  }

  #spawn(machine: Machine, program: Program, argv: readonly string[], log: Log): Process {
    return machine.spawn({ program, argv, streams: [new NullStream(), new NullStream(), log] });
  }

  #checkPanics(): void {
    const [panic] = this.kernel.panics;
    if (panic && !this.arePanicsExpected) throw panic.error;
  }
}
