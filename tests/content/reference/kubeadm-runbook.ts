import { readBlocks, selectBlocks } from './blocks.ts';
import { PlaygroundShell } from './playground-shell.ts';

export const kubeadmBlocks = readBlocks('kubeadm-runbooks');

/** A cluster whose operator follows the kubeadm runbooks, with `cp-1` as the healthy node. */
export class KubeadmCluster extends PlaygroundShell {
  readonly controlPlanes: readonly string[];

  constructor(topology: string) {
    super(topology);
    this.controlPlanes = topology.startsWith('stacked-1') ? ['cp-1'] : ['cp-1', 'cp-2', 'cp-3'];
    this.run('kubectl delete pod web-1 web-2');
    this.follow('Before you start');
  }

  /** Runs the blocks under a heading for one node, and returns their output. */
  follow(heading: string, node = '', steps?: readonly number[]): string {
    const blocks = selectBlocks(kubeadmBlocks, heading, steps);
    const output = blocks.flatMap(({ title, commands }) => {
      const hosts = {
        'The node': [node],
        'A healthy control-plane node': ['cp-1'],
        'Every control-plane node': this.controlPlanes,
      }[title];
      if (!hosts) throw new Error(`the block title '${title}' names no hosts`);
      const lines = commands.map((line) => line.replace(/^NODE=.*/, `NODE=${node}`));
      return hosts.flatMap((host) => lines.map((line) => this.run(line, host)));
    });
    return output.join('\n');
  }

  /** Follows "Remove a node", and returns the output of its verification. */
  remove(node: string): string {
    this.run('rm -f /usr/local/bin/etcdctl', 'cp-1');
    for (const { commands } of selectBlocks(readBlocks('runbooks'), 'Before you start')) {
      for (const command of commands) this.run(command, 'cp-1');
    }
    const isControlPlane = node.startsWith('cp-');
    if (isControlPlane) this.#editBackends(`s/^ *server ${node} /#&/`);
    this.follow('Remove a node', node, isControlPlane ? [1, 2, 3, 4] : [1, 3, 4]);
    return this.follow('Verify the removal');
  }

  /** Follows "Add a node", including the step that runs the printed command. */
  add(node: string): void {
    const printed = this.follow('Add a node', node, [1, node.startsWith('cp-') ? 3 : 2]);
    this.run(
      printed.split('\n').findLast((line) => line.startsWith('kubeadm join'))!,
      node,
    );
    this.#editBackends(`/server ${node} /s/^#//`);
  }

  #editBackends(script: string): void {
    this.run(`sed -i '${script}' /etc/haproxy/haproxy.cfg && systemctl reload haproxy`, 'lb');
  }
}
