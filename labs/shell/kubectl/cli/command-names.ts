import type { Command } from './command.ts';
import { unsupportedCommands, commandGroups } from './root-help-table.ts';

/** True for a real kubectl subcommand that the lab doesn't implement. */
export function isUnsupported(name: string): boolean {
  return unsupportedCommands.some((names) => names.includes(name));
}

/**
 * Resolves a parent command's name or alias to its full name. For example, `create svc` becomes
 * `create service`.
 */
export function findParent(commands: readonly Command[], words: string): string | undefined {
  const child = commands.find(({ aliases = [], name }) =>
    [name, ...aliases].some((one) => one.startsWith(`${words} `)),
  );
  return child?.name.split(' ', words.split(' ').length).join(' ');
}

/** True for a real top-level kubectl command, whether or not the lab implements it. */
export function isRealCommand(name: string): boolean {
  return commandGroups.some(([, group]) => name in group);
}

/** The help for `kubectl` with no arguments. Source: kubectl pkg/util/templates/templates.go */
export function rootHelp(): string {
  const groups = commandGroups.map(([title, group]) => {
    const width = Math.max(...Object.keys(group).map((name) => name.length));
    const lines = Object.entries(group).map(
      ([name, short]) => `  ${name.padEnd(width)}   ${short}\n`,
    );
    return `${title}\n${lines.join('')}\n`;
  });
  return (
    'kubectl controls the Kubernetes cluster manager.\n\n' +
    ' Find more information at: https://kubernetes.io/docs/reference/kubectl/\n\n' +
    `${groups.join('')}Usage:\n  kubectl [flags] [options]\n\n` +
    'Use "kubectl <command> --help" for more information about a given command.\n' +
    'Use "kubectl options" for a list of global command-line options (applies to all commands).\n'
  );
}
