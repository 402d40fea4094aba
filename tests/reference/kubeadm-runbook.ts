import { PlaygroundShell } from './playground-shell.ts';
import { readBlocks } from './runbook.ts';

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
    const blocks = kubeadmBlocks.filter(
      (block) => block.heading === heading && (steps?.includes(block.step) ?? true),
    );
    if (blocks.length === 0) throw new Error(`there are no commands under '${heading}'`);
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

  /** Follows "Add a node", including the step that runs the printed command. */
  add(node: string): void {
    const printed = this.follow('Add a node', node, [1, node.startsWith('cp-') ? 3 : 2]);
    this.run(
      printed.split('\n').findLast((line) => line.startsWith('kubeadm join'))!,
      node,
    );
  }
}
