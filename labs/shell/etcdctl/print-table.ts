import type { MemberListResponse } from '../../cluster/client/etcd/index.ts';
import type {
  EndpointHash,
  EndpointHealth,
  EndpointStatus,
  PrinterOutput,
  Printer,
} from './printer.ts';
import { hashRows, healthRows, memberRows, statusRows, type TabularData } from './rows.ts';

/**
 * ASCII tables, for member and endpoint lists only. See printer_table.go, olekukonko/tablewriter.
 */
export class TablePrinter implements Printer {
  readonly format = 'table';
  isValueOnly = false;

  memberList(response: MemberListResponse): PrinterOutput {
    return drawTable(memberRows(response));
  }

  health(list: readonly EndpointHealth[]): PrinterOutput {
    return drawTable(healthRows(list));
  }

  status(list: readonly EndpointStatus[]): PrinterOutput {
    return drawTable(statusRows(list));
  }

  hashKV(list: readonly EndpointHash[]): PrinterOutput {
    return drawTable(hashRows(list));
  }

  get = unsupported;
  put = unsupported;
  del = unsupported;
  txn = unsupported;
  watch = unsupported;
  other = unsupported;
}

function unsupported(): undefined {
  return undefined;
}

/** Draws a table with centred headers and right-aligned cells. */
export function drawTable({ header, rows: untrimmed }: TabularData): PrinterOutput {
  const rows = untrimmed.map((row) => row.map((cell) => cell.trim()));
  const widths = header.map((name, column) =>
    Math.max(name.length, ...rows.map((row) => row[column]!.length)),
  );
  const line = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const draw = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const title = header.map((name, column) => {
    const space = widths[column]! - name.length;
    return ' '.repeat(Math.floor(space / 2)) + name + ' '.repeat(Math.ceil(space / 2));
  });
  const body = rows.map((row) => draw(row.map((cell, column) => cell.padStart(widths[column]!))));
  return { out: `${[line, draw(title), line, ...body, line].join('\n')}\n` };
}
