import type { Task } from '../../../cluster/kernel/index.ts';
import type { Command } from '../cli/command.ts';
import { Failure } from '../cli/failure.ts';
import { make, selectorFlags } from '../cli/flags.ts';
import type { Session } from '../client/session.ts';

interface Groups {
  readonly groups?: readonly { readonly name: string }[];
}

/**
 * `kubectl top` always fails, because it needs metrics-server. Like a freshly installed cluster,
 * the lab doesn't have one.
 *
 * Source: kubectl pkg/cmd/top/top_node.go, top_pod.go
 */
function* top(session: Session): Task<number | Failure> {
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const found = yield* client.get<Groups>('/apis', { timeout: '32s' });
  if (found instanceof Failure) return found;
  return new Failure('Metrics API not available');
}

const flags = [
  make.bool('no-headers'),
  make.text('sort-by'),
  make.bool('show-swap'),
  { ...make.bool('use-protocol-buffers'), initial: 'true' },
];

export const topCommands: readonly Command[] = [
  {
    name: 'top node',
    aliases: ['top nodes', 'top no'],
    flags: [...flags, make.text('selector', '', 'l'), make.bool('show-capacity')],
    run: top,
  },
  {
    name: 'top pod',
    aliases: ['top pods', 'top po'],
    flags: [...flags, ...selectorFlags, make.bool('containers'), make.bool('sum')],
    run: top,
  },
];
