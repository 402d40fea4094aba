interface Column {
  readonly title: string;
  /** The separator printed before this column. */
  readonly gap: string;
  readonly isRight?: boolean;
}

const columns: readonly Column[] = [
  { title: 'Netid', gap: '' },
  { title: 'State', gap: ' ' },
  { title: 'Recv-Q', gap: ' ' },
  { title: 'Send-Q', gap: ' ' },
  { title: 'Local Address:', gap: ' ', isRight: true },
  { title: 'Port', gap: '' },
  { title: 'Peer Address:', gap: ' ', isRight: true },
  { title: 'Port', gap: '' },
  { title: 'Process', gap: '' },
];

interface Style {
  /** The terminal's width, or undefined if the output isn't a terminal. */
  readonly columns: number | undefined;
  readonly hasHeader: boolean;
  /** True if several socket types are listed, which adds the Netid column. */
  readonly isMixed: boolean;
}

/** Formats the table, stretched to the terminal's width. Source: misc/ss.c `render` */
export function formatSockets(
  rows: readonly (readonly string[])[],
  { columns: screen, hasHeader, isMixed }: Style,
): string {
  const from = isMixed ? 0 : 1;
  const shown = columns.slice(from);
  const titles = shown.map(({ title }) => title);
  const lines = [...(hasHeader ? [titles] : []), ...rows.map((row) => row.slice(from))];
  const widths = shown.map(({ gap }, at) => {
    const most = Math.max(0, ...lines.map((line) => line[at]!.length));
    return at === 0 || most === 0 ? most : most + gap.length;
  });
  if (screen !== undefined) spread(widths, screen);
  return lines.map((line) => `${formatLine(line, shown, widths, screen === undefined)}\n`).join('');
}

/**
 * Distributes the spare screen width among the columns. If a row wraps, each of its screen lines is
 * handled separately.
 */
function spread(widths: number[], screen: number): void {
  let start = 0;
  while (start < widths.length) {
    let end = start;
    let length = 0;
    while (end < widths.length && (end === start || length + widths[end]! <= screen)) {
      length += widths[end++]!;
    }
    const used = widths.slice(start, end).filter((width) => width > 0).length;
    const room = Math.max(0, screen - length);
    let rest = room % Math.max(1, used);
    for (let at = end - 1; at >= start; at--) {
      if (widths[at] === 0) continue;
      widths[at]! += Math.floor(room / used) + (rest-- > 0 ? 1 : 0);
    }
    start = end;
  }
}

function formatLine(
  line: readonly string[],
  shown: readonly Column[],
  widths: readonly number[],
  isCompact: boolean,
): string {
  let text = '';
  for (const [at, field] of line.entries()) {
    const { gap, isRight } = shown[at]!;
    const before = at === 0 ? '' : gap;
    const room = widths[at]! - before.length;
    if (isRight) text += before + field.padStart(room);
    else if (isCompact && at === line.length - 1) text += before + field;
    else text += (before + field).padEnd(widths[at]!);
  }
  return text;
}
