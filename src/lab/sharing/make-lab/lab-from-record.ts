/* Writes a Markdown lab whose setup repeats what a reader did in a playground. */
import type { RecordedInput } from '../../../../labs/host/protocol/protocol.ts';
import { listEnteredCommands } from './entered-commands.ts';
import { SetupWriter } from './setup-writer.ts';
import { plural } from '../../../ui/plural.ts';

export interface PlaygroundRun {
  /** The playground's name, such as `stacked-3-2`. */
  readonly cluster: string;
  readonly hosts: readonly string[];
  readonly inputs: readonly RecordedInput[];
  /** The simulated time that the playground has reached. */
  readonly nowUs: number;
}

const FIRST_STEP = `## Name the first step

Say what the reader should do.

> [!TIP]
> Give a hint.

\`\`\`sh solution
# Replace this with the commands that solve the step.
touch done
\`\`\`

\`\`\`sh check
# Replace this with a command that fails until the step is done.
test -f done
\`\`\`
`;

export function writeLabFromRecord({ cluster, hosts, inputs, nowUs }: PlaygroundRun): string {
  const setup = new SetupWriter(hosts);
  const commands = listEnteredCommands(inputs);
  for (const [at, { atUs, input }] of inputs.entries()) {
    if (input.type === 'fault') setup.addFault(input.fault, atUs);
    if (input.type === 'write-file') setup.addFile(input, atUs);
    while (commands[0]?.at === at) setup.addCommand(commands.shift()!, atUs);
  }
  setup.waitUntil(nowUs);
  const count = setup.readOnlyCount;
  const hasCommands = setup.lines.some((line) => line.startsWith('-'));
  const frontmatter = [
    'title: Name your lab',
    `cluster: ${cluster}`,
    '# What you did in the playground. Generated names, such as a pod’s, may differ here.',
    ...(count > 0 ? [`# Left out: ${plural(count, 'read-only command')}.`] : []),
    hasCommands ? 'setup:' : 'setup: []',
    ...setup.lines.map((line) => `  ${line}`),
  ];
  return [
    ['---', ...frontmatter, '---'].join('\n'),
    'Describe the situation that the reader finds.',
    ...[...setup.files].map(([path, text]) => formatFile(path, text)),
    FIRST_STEP,
  ].join('\n\n');
}

function formatFile(path: string, text: string): string {
  let fence = '```';
  while (text.includes(fence)) fence += '`';
  const language = /\.ya?ml$/.test(path) ? 'yaml' : 'text';
  const title = path.replace(/^\/root\b/, '~');
  return `${fence}${language} title="${title}"\n${text.replace(/\n$/, '')}\n${fence}`;
}
