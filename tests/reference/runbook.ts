/* Reads the command blocks of the runbooks page and runs each on the hosts that its title names. */
import { readFileSync } from 'node:fs';
import { PlaygroundShell } from './playground-shell.ts';

export interface Block {
  readonly heading: string;
  /** The number of the step that the block belongs to, or 0. */
  readonly step: number;
  readonly title: string;
  readonly commands: readonly string[];
}

const TOKENS = /^#+ (?<heading>.*)|^(?<step>\d)\. |```sh(?<meta>.*)\n(?<code>[^]*?)```/gm;

export function readBlocks(page = 'runbooks'): Block[] {
  const path = new URL(`../../content/reference/${page}.mdx`, import.meta.url);
  const blocks: Block[] = [];
  let place = { heading: '', step: 0 };
  for (const { groups } of readFileSync(path, 'utf8').matchAll(TOKENS)) {
    const { heading, step, meta = '', code = '' } = groups!;
    if (heading) place = { heading, step: 0 };
    else if (step) place = { ...place, step: Number(step) };
    else {
      const lines = code
        .replace(/\\\n\s*/g, '')
        .trim()
        .split('\n');
      const title = /title="(.*)"/.exec(meta)?.[1] ?? '';
      blocks.push({ ...place, title, commands: lines.map((line) => line.trim()) });
    }
  }
  return blocks;
}

interface Options {
  /** Defaults to all of them. */
  readonly steps?: readonly number[];
  /** Commands that the page says will fail in this situation. */
  readonly mayFail?: RegExp;
}

/** A cluster whose operator has followed "Before you start". */
export class RunbookCluster extends PlaygroundShell {
  readonly nodes: readonly string[];
  readonly members: readonly string[];
  readonly #peers: string;

  constructor(topology: 'stacked-1-2' | 'stacked-3-2' | 'external-3-3-2') {
    super(topology);
    this.nodes = topology === 'stacked-1-2' ? ['cp-1'] : ['cp-1', 'cp-2', 'cp-3'];
    this.members = topology === 'external-3-3-2' ? ['etcd-1', 'etcd-2', 'etcd-3'] : this.nodes;
    this.#peers = this.members
      .map((host) => `${host}=https://${this.run('hostname -i', host)}:2380`)
      .join(',');
    // A real node has no wrapper script that supplies the TLS flags.
    for (const host of this.members) this.run('rm /usr/local/bin/etcdctl', host);
    this.follow('Before you start');
  }

  /** Runs the blocks under a heading and returns their output. Throws if a command fails. */
  follow(heading: string, { steps, mayFail }: Options = {}): string {
    const blocks = readBlocks().filter(
      (block) => block.heading === heading && (steps?.includes(block.step) ?? true),
    );
    if (blocks.length === 0) throw new Error(`there are no commands under '${heading}'`);
    const output: string[] = [];
    for (const { title, commands } of blocks) {
      for (const host of this.#hostsOf(title)) {
        for (const line of commands.map((command) => this.#substitute(command))) {
          output.push(mayFail?.test(line) ? this.attempt(line, host).output : this.run(line, host));
        }
      }
    }
    return output.join('\n');
  }

  /** The page's example is three stacked nodes. Other readers fill in their own members. */
  #substitute(command: string): string {
    const isExample = this.members.includes('cp-3');
    return !isExample && command.startsWith('PEERS=') ? `PEERS=${this.#peers}` : command;
  }

  #hostsOf(title: string): readonly string[] {
    const { nodes, members } = this;
    const hosts = {
      'One etcd host': members.slice(0, 1),
      'One healthy etcd host': members.slice(0, 1),
      'The failed host': members.slice(-1),
      'Every etcd host': members,
      'Every etcd host, one at a time': members,
      'Every external etcd host': members.filter((host) => !nodes.includes(host)),
      'One control-plane node': nodes.slice(0, 1),
      'Every control-plane node': nodes,
      'Every node, including workers': [...nodes, 'worker-1', 'worker-2'],
    }[title];
    if (!hosts) throw new Error(`the block title '${title}' names no hosts`);
    return hosts;
  }
}
