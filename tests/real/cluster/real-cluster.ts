/* A topology's hosts on one switch. This must run inside the sandbox: see ../sandbox.ts. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import {
  APPLICATION_PATH,
  applicationManifest,
} from '../../../labs/topology/kubernetes/application.ts';
import { CNI_PATH } from '../../../labs/topology/kubernetes/cni.ts';
import type { MachineRole, TopologySpec } from '../../../labs/topology/spec.ts';
import { GATEWAY, Host, LAB_FOLDER } from '../hosts/host.ts';
import { RUN } from '../state.ts';
import { formatDisk, restoreDisk, saveSnapshot, snapshotOf, writeToDisk } from './disks.ts';
import { cniManifest, filesOf, gatewayFiles, kubeletOrder, namesFile } from './host-files.ts';
import { installCluster, installPackages } from './install.ts';
import { awaitApi, awaitRecovery } from './readiness.ts';

export class RealCluster {
  readonly topology: TopologySpec;
  readonly hosts = new Map<string, Host>();
  readonly #gateway: Host;

  constructor(topology: TopologySpec) {
    if (process.pid !== 1) throw new Error('A real cluster can only run inside the sandbox.');
    this.topology = topology;
    execFileSync('mount', ['-t', 'tmpfs', 'run', RUN]);
    mkdirSync(LAB_FOLDER);
    execFileSync('ip', ['link', 'add', 'switch', 'up', 'type', 'bridge']);
    const nodes = topology.machines
      .filter(({ role }) => role !== 'workstation' && role !== 'balancer')
      .map(({ address }) => address);
    for (const { address, name } of topology.machines) {
      this.hosts.set(name, new Host(name, address, nodes));
    }
    this.#gateway = new Host('gateway', GATEWAY, []);
  }

  get workstation(): Host {
    return this.hosts.get('workstation')!;
  }

  /** Without the spare hosts. */
  hostsOf(...roles: MachineRole[]): Host[] {
    return this.topology.machines
      .filter(({ isSpare, role }) => !isSpare && roles.includes(role))
      .map(({ name }) => this.hosts.get(name)!);
  }

  /** Leaves the cluster as a lab has it before its setup. */
  async start(say: (message: string) => void): Promise<void> {
    const { topology, workstation } = this;
    formatDisk(this.#gateway, gatewayFiles);
    await this.#gateway.powerOn();
    if (topology.isEmpty || topology.profile === 'etcd') {
      this.#prepareDisks();
      await powerOn(this.hosts.values());
      await installPackages(workstation, 'kubectl');
      if (topology.isEmpty) await workstation.write(CNI_PATH, cniManifest);
    } else {
      await this.#startKubernetes(say);
    }
    if (topology.isForManifests || this.hostsOf('worker').length === 0) return;
    await workstation.write(APPLICATION_PATH, applicationManifest(topology));
    if (topology.isEmpty) return;
    await workstation.run(`kubectl apply -f ${APPLICATION_PATH}
      kubectl wait --for=condition=Ready -f ${APPLICATION_PATH} --timeout=5m`);
  }

  /** Even a new cluster boots from its snapshot, so that the first run is like the later ones. */
  async #startKubernetes(say: (message: string) => void): Promise<void> {
    const snapshot = snapshotOf(this.topology);
    const first = this.hostsOf('workstation', 'balancer', 'etcd', 'control-plane');
    const built = [...first, ...this.hostsOf('worker')];
    if (existsSync(snapshot)) {
      this.#prepareDisks(snapshot);
    } else {
      say('Building this cluster with kubeadm. Later runs reuse it.');
      this.#prepareDisks();
      await powerOn(built);
      await installCluster(this);
      await Promise.all(built.map((host) => host.powerOff()));
      saveSnapshot(snapshot, built);
    }
    const bootMs = Date.now();
    await powerOn(first);
    // A kubelet that finds no API server backs off for longer than this takes.
    await awaitApi(this);
    await powerOn(this.hosts.values());
    await awaitRecovery(this, bootMs);
    for (const { name, role, zone } of this.topology.machines) {
      if (zone === undefined || (role !== 'worker' && role !== 'control-plane')) continue;
      await this.workstation.run(`kubectl label node ${name} topology.kubernetes.io/zone=${zone}`);
    }
  }

  #prepareDisks(snapshot?: string): void {
    for (const machine of this.topology.machines) {
      const host = this.hosts.get(machine.name)!;
      if (snapshot !== undefined && !machine.isSpare) restoreDisk(snapshot, host);
      else formatDisk(host, filesOf(machine, this.topology));
      writeToDisk(host, { ...namesFile(this.topology), ...kubeletOrder });
    }
  }
}

async function powerOn(hosts: Iterable<Host>): Promise<void> {
  await Promise.all([...hosts].map((host) => host.powerOn()));
}
