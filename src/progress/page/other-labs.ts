/* Lists the labs that the reader has worked on and that aren't chapters. */
import { linkTo } from '../../link-to.ts';
import { readStoredJson } from '../../storage/stored.ts';
import { plural } from '../../ui/plural.ts';
import { LAB_FILE_PREFIX, listStartedLabs, readProgress } from '../passed-steps.ts';
import { loadSitePages, type SitePages } from '../path/site-pages.ts';
import { countSteps, isComplete } from '../status.ts';

interface OtherLab {
  readonly title: string;
  readonly href: string;
  readonly status: string;
  readonly isDone: boolean;
}

export async function fillOtherLabs(table: HTMLElement): Promise<void> {
  const started = listStartedLabs();
  const rehearsals = started.filter((id) => id.startsWith('rehearse/'));
  // Without the list of pages, a rehearsal is shown by its id.
  const pages = rehearsals.length > 0 ? await loadSitePages().catch(() => ({})) : {};
  const labs = [
    ...rehearsals.map((id) => describeRehearsal(id, pages)),
    ...started.filter((id) => /^markdown\/\w+$/.test(id)).map(describeLinkedLab),
  ];
  table.querySelector('tbody')!.replaceChildren(...labs.map(createRow));
}

function describeRehearsal(id: string, pages: SitePages): OtherLab {
  const { labs, title = id } = pages[`/${id}/`] ?? {};
  const count = labs && countSteps(labs, 'guided');
  return {
    title,
    href: linkTo(`/${id}/`),
    status: count ? `${count.done} of ${count.total}` : plural(readProgress(id).length, 'step'),
    isDone: count !== undefined && isComplete(count),
  };
}

/** `/lab/` lists the saved ones. Imported progress comes without its lab's file. */
function describeLinkedLab(id: string): OtherLab {
  const { title } = Object(readStoredJson(LAB_FILE_PREFIX + id));
  return {
    title: typeof title === 'string' ? title : 'A Markdown lab from a link',
    href: linkTo('/lab/'),
    status: plural(readProgress(id).length, 'step'),
    isDone: false,
  };
}

function createRow({ href, isDone, status, title }: OtherLab): HTMLElement {
  const row = document.createElement('tr');
  const name = row.appendChild(document.createElement('th'));
  name.scope = 'row';
  const link = name.appendChild(document.createElement('a'));
  link.href = href;
  link.textContent = title;

  const steps = row.insertCell().appendChild(document.createElement('span'));
  steps.textContent = status;
  steps.dataset['state'] = isDone ? 'done' : 'started';
  return row;
}
