/* Causes the labs' faults on real hosts, for a chapter's `Fault` tags and the `lab` command. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { parseFaultFor } from '../../../labs/host/markdown/lab-command.ts';
import type { DiskFault, Fault, LinkFault, ServiceFault } from '../../../labs/topology/fault.ts';
import { disabledManifestPath, manifestPath } from '../../../labs/topology/static-pods.ts';
import { LAB_FOLDER, type Host } from '../hosts/host.ts';
import { ROOT } from '../state.ts';
import type { Substitutions } from '../substitutions.ts';
import { backdateCertificates } from './backdate.ts';
import type { RealCluster } from './real-cluster.ts';

export class Faults {
  readonly #cluster: RealCluster;
  readonly #substitutions: Substitutions;
  /** The percentage of packets that the switch drops, by nftables' match for one direction. */
  readonly #losses = new Map<string, number>();

  constructor(cluster: RealCluster, substitutions: Substitutions) {
    this.#cluster = cluster;
    this.#substitutions = substitutions;
  }

  /** Answers the hosts' `lab` command. */
  async listen(): Promise<void> {
    const server = createServer((request, response) => {
      text(request)
        .then((line) => this.apply(this.#parse(line)))
        .then(() => response.end())
        .catch((error: Error) => response.writeHead(400).end(`lab: ${error.message}\n`));
    });
    await once(server.listen(`${LAB_FOLDER}/socket`), 'listening');
  }

  async apply(fault: Fault): Promise<void> {
    const cluster = this.#cluster;
    if ('from' in fault) return this.#applyToLink(fault);
    if ('days' in fault) {
      this.#substitutions.note('The certificates were backdated instead of moving the clock.');
      return backdateCertificates(cluster, fault.days);
    }
    if ('zone' in fault) {
      const kind = fault.kind === 'zone-off' ? 'power-off' : 'power-on';
      const lost = cluster.topology.machines.filter(({ zone }) => zone === fault.zone);
      await Promise.all(lost.map(({ name }) => this.apply({ kind, machine: name })));
      return;
    }
    const host = cluster.hosts.get(fault.machine)!;
    if (fault.kind === 'power-on') await host.powerOn();
    else if (host.pid === undefined) return;
    else if (fault.kind === 'power-off') await host.powerOff();
    else if (fault.kind === 'reboot') await host.attempt('systemctl reboot');
    else if (fault.kind === 'remove-member') await removeMember(host);
    else if ('unit' in fault) await host.run(serviceScript(fault));
    else await host.run(diskScript(fault as DiskFault));
  }

  #parse(line: string): Fault {
    const [name = '', ...words] = line.split(' ');
    // The host itself reports a service that it doesn't have.
    const checkService = (_: string, service: string): string | undefined =>
      /^[\w@.-]+$/.test(service) ? undefined : `"${service}" isn't the name of a service`;
    const target = { topology: this.#cluster.topology, skippedUs: 0, checkService };
    const fault = parseFaultFor(target, name, words);
    if (typeof fault === 'string') throw new Error(fault);
    return fault;
  }

  /** Filters on the switch, so that the hosts can't see the fault and it outlasts a reboot. */
  #applyToLink(fault: LinkFault): void {
    if (fault.kind === 'slow') throw new Error('the real cluster can’t add latency');
    const { from, isOneWay, to } = fault;
    const percent = fault.kind === 'lossy' ? fault.percent : fault.kind === 'cut' ? 100 : 0;
    this.#losses.set(`iifname "${from}" oifname "${to}"`, percent);
    if (!isOneWay) this.#losses.set(`iifname "${to}" oifname "${from}"`, percent);
    const rules = [...this.#losses].map(([link, lost]) => {
      const share = lost === 100 ? '' : `numgen random mod 100 < ${lost}`;
      return `${link} ether type ip ${share} drop;`;
    });
    const chain = `chain links { type filter hook forward priority 0; ${rules.join(' ')} }`;
    execFileSync('chroot', [
      ROOT,
      '/usr/sbin/nft',
      `flush ruleset; table bridge faults { ${chain}; }`,
    ]);
  }
}

function serviceScript(fault: ServiceFault): string {
  const { kind, unit } = fault;
  const [here, away] = [manifestPath(unit), disabledManifestPath(unit)];
  const [asUnit, asPod] =
    fault.kind === 'kill'
      ? [`systemctl kill -s ${fault.signal} ${unit}`, `pkill -${fault.signal} -f '^${unit}( |$)'`]
      : [
          `systemctl ${kind} --no-block ${unit}`,
          kind === 'stop' ? `mv ${here} ${away}` : `mv ${away} ${here}`,
        ];
  return `if systemctl cat ${unit} &> /dev/null; then ${asUnit}; else ${asPod}; fi`;
}

function diskScript(fault: DiskFault): string {
  const stopDelay = 'systemctl stop slow-fsync 2> /dev/null || true';
  switch (fault.kind) {
    case 'fill-disk':
      return '! cat /dev/zero >> /root/filler';
    case 'slow-disk':
      return `${stopDelay}; systemd-run --collect --unit slow-fsync slow-fsync ${fault.syncMs}`;
    case 'repair-disk':
      return `${stopDelay}; rm -f /root/filler`;
  }
}

async function removeMember(host: Host): Promise<void> {
  const id = `etcdctl member list | awk -F ', ' '$3 == "${host.name}" { print $1 }'`;
  await host.run(`etcdctl member remove $(${id})`);
}
