import { columns } from './columns-table.ts';
import type { StatsRow } from './rows.ts';

/** As in HAProxy, the header starts with `# ` and every line ends with a comma. */
export function formatCsv(rows: readonly StatsRow[]): string {
  const lines = rows.map((row) => columns.map((name) => `${quote(row[name])},`).join(''));
  return [`# ${columns.join()},`, ...lines, ''].join('\n');
}

/** Follows `csv_enc` in HAProxy 2.6 src/tools.c. */
function quote(value: string | number = ''): string {
  const text = String(value);
  return /[",\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
