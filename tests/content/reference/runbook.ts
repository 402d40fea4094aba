/* Runs the blocks of the etcd runbooks, each on the hosts that its title names. */
import { type Block, readBlocks, selectBlocks } from './blocks.ts';
import { etcdGuideBuild } from './etcd-guide.ts';
import { PlaygroundShell } from './playground-shell.ts';

export const etcdBlocks = readBlocks('runbooks');

const NODES = ['cp-1', 'cp-2', 'cp-3'];
const ETCD_HOSTS = ['etcd-1', 'etcd-2', 'etcd-3'];

const LAYOUTS = {
  'single node': { topology: 'stacked-1-2', variants: ['stacked', 'static pod'] },
  stacked: { topology: 'stacked-3-2', variants: ['stacked', 'static pod'] },
  'external systemd': { topology: 'external-3-3-2', variants: ['systemd'] },
  'external static pods': { topology: 'empty-external-3-3-2', variants: ['static pod'] },
};

export type Layout = keyof typeof LAYOUTS;

interface Options {
  /** The steps to run. Defaults to all of them. */
  readonly steps?: readonly number[];
  /** Commands that the page says will fail in this situation. */
  readonly mayFail?: RegExp;
  /** Values that the page tells the reader to change, as pairs of old and new text. */
  readonly edits?: Readonly<Record<string, string>>;
  /** Runs every block on this host, instead of on the hosts in the block's title. */
  readonly on?: string;
  /** Runs the blocks only on these hosts. */
  readonly only?: readonly string[];
}

/** A cluster whose operator has followed "Before you start". */
export class RunbookCluster extends PlaygroundShell {
  /** The control-plane nodes and etcd hosts that still exist. */
  nodes: readonly string[];
  members: readonly string[];
  /** The members that still have their data. */
  survivors: readonly string[];
  readonly isSystemd: boolean;
  readonly #variants: readonly string[];
  readonly #addresses: ReadonlyMap<string, string>;

  constructor(layout: Layout) {
    super(LAYOUTS[layout].topology, layout === 'external static pods' ? etcdGuideBuild : []);
    this.#variants = LAYOUTS[layout].variants;
    this.isSystemd = this.#variants.includes('systemd');
    this.nodes = layout === 'single node' ? ['cp-1'] : NODES;
    this.members = this.#variants.includes('stacked') ? this.nodes : ETCD_HOSTS;
    this.survivors = this.members;
    this.#addresses = new Map(this.members.map((host) => [host, this.run('hostname -i', host)]));
    // A real node has no wrapper script that supplies the TLS flags.
    for (const host of this.members) this.run('rm -f /usr/local/bin/etcdctl', host);
    this.follow('Before you start');
  }

  /** Runs the blocks under a heading and returns their output. Throws if a command fails. */
  follow(heading: string, { steps, mayFail, edits = {}, on, only }: Options = {}): string {
    const output: string[] = [];
    for (const block of selectBlocks(etcdBlocks, heading, steps)) {
      const named = this.#hostsOf(block).filter((one) => only?.includes(one) ?? true);
      for (const host of named.map((one) => on ?? one)) {
        for (const line of block.commands.map((command) => this.#substitute(command, edits))) {
          output.push(mayFail?.test(line) ? this.attempt(line, host).output : this.run(line, host));
        }
      }
    }
    return output.join('\n');
  }

  /**
   * The page's commands assume three stacked nodes. Substitutes this cluster's members, as a reader
   * would.
   */
  #substitute(command: string, edits: Readonly<Record<string, string>>): string {
    const peers = this.members.map((host) => `${host}=https://${this.#addresses.get(host)}:2380`);
    const last = this.members.at(-1)!;
    const named = command.replace(/^FAILED=.*/, `FAILED=${last}`);
    const filledIn = this.members.includes('cp-3')
      ? named
      : named
          .replace('10.0.0.23', this.#addresses.get(last)!)
          .replace(/^PEERS=.*/, `PEERS=${peers.join(',')}`);
    return Object.entries(edits).reduce((text, [old, now]) => text.replace(old, now), filledIn);
  }

  #hostsOf({ title, variant }: Block): readonly string[] {
    const { nodes, members, survivors } = this;
    const hosts = {
      'One etcd host': members.slice(0, 1),
      'One healthy etcd host': members.slice(0, 1),
      'The failed host': members.slice(-1),
      'Every surviving etcd host': survivors,
      'Every etcd host, survivors last': [
        ...members.filter((host) => !survivors.includes(host)),
        ...survivors,
      ],
      'Every etcd host': members,
      'Every etcd host, one at a time': members,
      'Every etcd host and control-plane node': [...new Set([...members, ...nodes])],
      'One control-plane node': nodes.slice(0, 1),
      'Every control-plane node': nodes,
      'Every node, including workers': [...nodes, 'worker-1', 'worker-2'],
    }[title];
    if (!hosts) throw new Error(`the block title '${title}' names no hosts`);
    return variant === undefined || this.#variants.includes(variant) ? hosts : [];
  }
}
