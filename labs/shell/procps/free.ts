import { machineOf } from '../../cluster/machine/index.ts';
import { makeTool } from '../coreutils/tool.ts';

const shifts: Readonly<Record<string, number>> = { bytes: 0, kibi: 10, mebi: 20, gibi: 30 };
const COLUMNS = ['total', 'used', 'free', 'shared', 'buff/cache', 'available'];

/**
 * Reports the host's memory even inside a container, because real `free` reads /proc/meminfo, which
 * ignores container limits. The page cache isn't modelled, so available memory equals free memory.
 */
export const free = makeTool(
  {
    usage: '[options]',
    options: { bytes: 'b', kibi: 'k', mebi: 'm', gibi: 'g', human: 'h', total: 't' },
    hint: 'This lab has only some of the options of free.\n',
  },
  function* (tool) {
    const { available, total } = machineOf(tool.process).memory;
    const unit = tool.parsed.options.findLast(([name]) => name in shifts)?.[0] ?? 'kibi';
    const format = (bytes: number): string =>
      tool.has('human') ? formatHuman(bytes) : String(Math.floor(bytes / (1 << shifts[unit]!)));
    const memory = [total, total - available, available].map(format);
    const zero = format(0);
    const rows = [
      formatRow('', COLUMNS),
      formatRow('Mem:', [...memory, zero, zero, format(available)]),
      formatRow('Swap:', [zero, zero, zero]),
      tool.has('total') ? formatRow('Total:', memory) : '',
    ];
    yield* tool.process.print(rows.join(''));
    return 0;
  },
);

function formatRow(label: string, cells: readonly string[]): string {
  return `${label.padEnd(8)}${cells.map((cell) => cell.padStart(12)).join('')}\n`;
}

/** Formats a size as precisely as possible in five characters: `0B`, `412Mi`, `3.8Gi`. */
function formatHuman(bytes: number): string {
  if (bytes < 1_000) return `${bytes}B`;
  const forms = ['Ki', 'Mi', 'Gi'].flatMap((unit, index) => {
    const amount = bytes / (1 << (10 * (index + 1)));
    return [amount.toFixed(1) + unit, Math.floor(amount) + unit];
  });
  return forms.find((form) => form.length <= 5)!;
}
