import type { Flag } from '../../../cluster/flags/index.ts';
import { formatUsage, helpFlag } from '../../cobra.ts';
import type { Command } from './command.ts';

export interface CommandWithPath {
  readonly command: Command;
  /** For example, `kubeadm config print`. */
  readonly path: string;
  readonly inherited: readonly Flag[];
}

export function ownFlags({ name, flags = [], persistentFlags = [] }: Command): Flag[] {
  return [...flags, ...persistentFlags, helpFlag(name)];
}

export function formatHelp({ command, path, inherited }: CommandWithPath): string {
  const { name, short, long = short, usage = name } = command;
  const commands = (command.commands ?? []).toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const line = `${path.slice(0, -name.length)}${usage} [flags]`;
  const rest = { path, commands, flags: ownFlags(command), inherited };
  return `${long}\n\n${formatUsage(path === name ? rest : { ...rest, line })}`;
}
