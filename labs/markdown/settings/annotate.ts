/* Shows the effect of the settings in the Markdown that a terminal prints. */
import { PROMPT } from '../commands.ts';
import type { CodeElement } from '../elements.ts';
import type { Command, CommandBlock, FilledValue, ManualStep } from '../markdown-lab.ts';

/** A command with every host that it runs on. */
export interface PlacedCommand extends Command {
  readonly hosts: readonly string[];
  readonly mayFail: boolean;
}

/** Lists each command once, although the settings may have put it in a block for each host. */
export function placeCommands(blocks: readonly CommandBlock[]): PlacedCommand[] {
  const placed = new Map<number, PlacedCommand>();
  for (const { commands, hosts, mayFail } of blocks) {
    for (const command of commands) {
      const earlier = placed.get(command.line)?.hosts ?? [];
      placed.set(command.line, { ...command, hosts: [...earlier, ...hosts], mayFail });
    }
  }
  return [...placed.values()];
}

export function listValues(commands: readonly Command[]): FilledValue[] {
  const all = commands.flatMap(({ fills = [] }) => fills);
  const values = new Map(all.map((fill) => [fill.placeholder, fill]));
  return [...values.values()].map(({ lookup, placeholder, value }) => ({
    placeholder,
    value,
    ...(lookup && { lookup }),
  }));
}

/**
 * Fills in the commands, and puts comments above them. A comment shares an item of the result with
 * its command, so the items still match the file's lines.
 */
export function annotateCommands(
  lines: readonly string[],
  elements: readonly CodeElement[],
  blocks: readonly CommandBlock[],
  manualSteps: readonly ManualStep[],
): string[] {
  const annotated = [...lines];
  for (const element of elements) {
    const commands = placeCommands(blocks.filter(({ line }) => line === element.line));
    const manual = manualSteps.filter(
      ({ line }) => element.line <= line && line <= element.endLine,
    );
    const hasOutput = element.code.split('\n').some((line) => PROMPT.test(line));
    const replace = ({ line, text }: Command, notes: readonly string[]): void => {
      const margin = /^(?:\s*>)*\s*/.exec(lines[line - 1]!)![0];
      const shown = `${hasOutput ? '$ ' : ''}${text}`.split('\n').map((one) => margin + one);
      shown[0] = [...notes.map((note) => `${margin}# ${note}`), shown[0]].join('\n');
      annotated.splice(line - 1, shown.length, ...shown);
    };
    let previous =
      commands.every(({ hosts }) => hosts.join() === 'workstation') && !/\bon ?=/.test(element.info)
        ? 'workstation'
        : '';
    for (const command of commands) {
      const where = command.hosts.join(', ');
      replace(command, [...(where === previous ? [] : [`On ${where}:`]), ...describe(command)]);
      previous = where;
    }
    for (const step of manual) replace(step, [`Manual step, not run in the lab: ${step.reason}`]);
  }
  return annotated;
}

function describe(command: Command): string[] {
  const filled = listValues([command]).map(({ placeholder }) => placeholder);
  return [
    ...(command.waitSeconds ? [`Wait about ${command.waitSeconds} s first.`] : []),
    ...(filled.length > 0 ? [`Filled in: ${filled.join(', ')}`] : []),
  ];
}
