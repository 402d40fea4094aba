import { formatReport } from '../../../labs/designer/report/index.ts';
import { download } from '../../ui/download.ts';
import type { Side } from '../designer-state.ts';

export function saveReport(side: Side): void {
  const name = `${fileNameOf(side)}-report.md`;
  download(new File([formatReport(side.drill)], name, { type: 'text/markdown' }));
}

export function fileNameOf({ name = 'cluster' }: Side): string {
  return name.toLowerCase().replace(' ', '-');
}
