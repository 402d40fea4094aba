/* The filled-in procedure, for a change ticket or a wiki. */
import { fields } from '../values/fields.ts';
import { BLOCK, fillBlock, fillFields, quoteValues } from '../values/fill.ts';
import { nameHosts } from '../values/name-hosts.ts';
import type { PageData } from './page-data.ts';
import { entriesAt, listTicked, surroundingsOf, type Run } from './run.ts';

/** @param site the site's URL, without a slash at the end */
export function formatMarkdown(page: PageData, run: Run, site: string): string {
  const url = `${site}/${page.slug}/`;
  const surroundings = surroundingsOf(page, run);
  const sections = page.sections.map(({ anchor, heading, isStep, text }) => {
    const { values } = entriesAt(page, run, anchor);
    const shown = Object.entries(values).filter(([name]) => fields[name]!.lifetime !== 'secret');
    const words = quoteValues(Object.fromEntries(shown));
    // Few wikis show a block's title, so the hosts get a line of their own.
    const filled = fillFields(text, values).replaceAll(BLOCK, (_, title: string, code: string) => {
      const hosts = nameHosts(title, values, surroundings);
      return `**Run on:** ${hosts}\n\n\`\`\`sh\n${fillBlock(code, words)}\`\`\``;
    });
    return `${isStep ? '###' : '##'} ${heading}${formatTick(run, anchor)}\n${filled}`;
  });
  const body = sections.join('').replaceAll('](/', `](${site}/`).replaceAll('](#', `](${url}#`);
  return `# ${page.title}\n\nFrom <${url}>.\n\n${body.trimEnd()}\n`;
}

function formatTick(run: Run, step: string): string {
  if (run.done.includes(step)) return ' (done)';
  const hosts = listTicked(run, { steps: [step] }).map((host) => host || 'a host with no name');
  return hosts.length > 0 ? ` (done for ${hosts.join(', ')})` : '';
}
