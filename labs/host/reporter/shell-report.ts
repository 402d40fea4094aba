import type { Cluster } from '../../topology/cluster.ts';
import type { FollowRequest, Prompt, ShellsReply } from '../protocol/shells.ts';
import type { SshState } from '../protocol/ssh.ts';

export function describeShells(
  { consoles }: Cluster,
  ssh: Readonly<Record<string, SshState>>,
  followed?: FollowRequest,
): ShellsReply {
  const { commands = [], sequence = 0 } = followed ?? {};
  const prompts: Record<string, Prompt> = {};
  for (const [terminal, { tty }] of consoles) {
    if (ssh[terminal]?.freeze) continue;
    const latest = tty.mainPrompts.at(-1);
    if (latest && latest.number === tty.prompt) prompts[terminal] = latest;
  }
  const ended = commands.flatMap(({ id, prompt, terminal }) => {
    const next = consoles.get(terminal)?.tty.mainPrompts.find(({ number }) => number > prompt);
    return next ? { id, next } : [];
  });
  return { type: 'shells', sequence, prompts, ssh, ended };
}
