import { linkTo } from '../../link-to.ts';
import { copyText } from '../../ui/copy-text.ts';
import { download } from '../../ui/download.ts';
import { formatList } from '../../ui/format-list.ts';
import { formatMarkdown } from './format-markdown.ts';
import type { PageData } from './page-data.ts';
import type { Run } from './run.ts';

/**
 * @param lacking the variables that its blocks still need
 * @returns what to tell the operator
 */
export async function copyProcedure(
  page: PageData,
  run: Run,
  lacking: readonly string[],
): Promise<string> {
  const site = `${location.origin}${linkTo('/')}`.slice(0, -1);
  const markdown = formatMarkdown(page, run, site);
  const gaps = lacking.length > 0 ? ` It lacks ${formatList([...new Set(lacking)])}.` : '';
  if (await copyText(markdown)) return `Copied the procedure.${gaps}`;
  download(new File([markdown], 'runbook.md', { type: 'text/markdown' }));
  return 'This browser blocks the clipboard, so the procedure was downloaded instead.';
}
