/* Turns a Corefile into one handler for each server block. */
import type { Process, Task } from '../kernel/index.ts';
import { cachePlugin } from './cache.ts';
import { parseCorefile, type Directive, type ServerBlock } from './corefile.ts';
import { forwardPlugin } from './forward.ts';
import { hostsPlugin } from './hosts.ts';
import { kubernetesPlugin, type ClusterListers } from './kubernetes-zone.ts';
import { loopPlugin } from './loop.ts';
import { SERVFAIL, type Handler, type Plugin, type PluginContext } from './plugin.ts';
import { errorsPlugin, loadbalancePlugin, logPlugin } from './plugins.ts';
import { findUnsimulated, validateBlock } from './validation.ts';

export interface Server {
  readonly block: ServerBlock;
  readonly handler: Handler;
  /** Tasks that the plugins run once the server is listening. */
  readonly startup: readonly Task<void>[];
}

export interface CorefileSource {
  readonly path: string;
  readonly defaultPort: number;
  /** Connects to the API server on first use. Returns an error message if that fails. */
  watchCluster(): Task<ClusterListers | string>;
}

type Setup = (context: PluginContext, directive: Directive) => Plugin | string;

const setups: Readonly<Record<string, Setup>> = {
  cache: cachePlugin,
  errors: errorsPlugin,
  forward: forwardPlugin,
  hosts: hostsPlugin,
  loadbalance: loadbalancePlugin,
  log: logPlugin,
  loop: loopPlugin,
};

/** On failure, returns the message that CoreDNS exits with. */
export function* buildServers(
  process: Process,
  text: string,
  source: CorefileSource,
): Task<readonly Server[] | string> {
  const blocks = parseCorefile(text, source.path, source.defaultPort);
  if (typeof blocks === 'string') return blocks;
  const invalid = blocks.map(validateBlock).find(Boolean);
  if (invalid) return invalid;
  const servers: Server[] = [];
  for (const block of blocks) {
    for (const warning of findUnsimulated(block)) yield* process.print(`[WARNING] ${warning}\n`);
    const startup: Task<void>[] = [];
    const context: PluginContext = { ...block, process, onStart: (task) => startup.push(task) };
    let handler: Handler | undefined;
    for (const directive of block.directives.toReversed()) {
      const { name } = directive;
      let plugin = setups[name]?.(context, directive);
      if (name === 'kubernetes') {
        const names = yield* source.watchCluster();
        plugin =
          typeof names === 'string' ? names : kubernetesPlugin(names, block.zones, directive);
      }
      if (typeof plugin === 'string') return `plugin/${name}: ${plugin}`;
      if (plugin) handler = plugin(handler ?? endOfChain(name));
    }
    servers.push({ block, handler: handler ?? endOfChain(''), startup });
  }
  return servers;
}

/** Source: coredns plugin/plugin.go `NextOrFailure` */
function endOfChain(last: string): Handler {
  return function* () {
    return { ...SERVFAIL, fault: `plugin/${last}: no next plugin found` };
  };
}
