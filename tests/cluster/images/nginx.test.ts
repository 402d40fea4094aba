import { expect, test } from 'vitest';
import { baseImages } from '../../../labs/cluster/images/index.ts';
import { Kernel, SECOND, Stream, type Process } from '../../../labs/cluster/kernel/index.ts';
import { ContainerRoot, Machine } from '../../../labs/cluster/machine/index.ts';

class Sink extends Stream {
  text = '';
  override *write(text: string) {
    this.text += text;
    return undefined;
  }
}

/** Returns a host and a function that starts nginx on it. */
function make() {
  const kernel = new Kernel('nginx');
  const at = { name: 'worker-1', addresses: ['10.0.0.31'], programs: new Map() };
  const machine = new Machine(kernel, at);
  machine.powerOn();
  const start = (netns = machine.netns): { process: Process; log: Sink } => {
    const log = new Sink();
    const image = baseImages.get('docker.io/library/nginx:latest')!;
    const program = image.programs.get('/usr/sbin/nginx')!;
    const process = machine.spawn({
      program,
      argv: ['nginx'],
      streams: [log, log, log],
      isolation: new ContainerRoot({ machine, hostName: 'web', netns, mounts: [], image }),
    });
    kernel.run(kernel.nowUs + 5 * SECOND);
    return { process, log };
  };
  return { machine, start };
}

test('a second nginx on the host network can’t bind port 80, and exits', () => {
  const { start } = make();
  expect(start().process.state).toBe('running');
  const { log, process } = start();
  expect(process.exit?.code).toBe(1);
  expect(log.text).toContain('bind() to 0.0.0.0:80 failed (98: Address already in use)');
  expect(log.text).toMatch(/nginx: \[emerg\] still could not bind\(\)\n$/);
});

test('servers in separate network namespaces can both use port 80', () => {
  const { machine, start } = make();
  const networks = [machine.netns, machine.addNamespace('10.244.1.2')];
  const servers = networks.map((netns) => start(netns).process);
  expect(servers.map(({ state }) => state)).toEqual(['running', 'running']);
  expect(networks.map(({ listeners }) => listeners.get(80)?.process)).toEqual(servers);
});
