import { URL_LENGTH_MAX, writeLink } from '../session/records/lab-link.ts';
import { listActions } from '../session/records/record-actions.ts';
import type { LabRecord } from '../session/records/record-format.ts';
import { formatOverflow } from '../session/records/record-notes.ts';
import type { LabSession } from '../session/lab-session.ts';
import { pageUrl } from '../../ui/embedding.ts';

/** A state that an embedded lab can start from. */
export interface EmbedStart {
  readonly label: string;
  readonly url: string;
  /** The run to add to the URL, which `reviewLab` does. */
  readonly record?: LabRecord;
}

export interface EmbedStarts {
  /** The one that keeps the most comes first. */
  readonly starts: readonly EmbedStart[];
  /** Says what couldn't be kept, or is ''. */
  readonly warning: string;
}

/** Lists the current cluster, the step on the card and the beginning, as far as they differ. */
export async function listEmbedStarts(session: LabSession): Promise<EmbedStarts> {
  // A Markdown lab's commands and instructions are in its text.
  const page = pageUrl(session.words.markdown ? 'chapter' : 'lab');
  const starts: EmbedStart[] = [{ label: 'The beginning', url: page }];
  const step = session.shownStep.value ?? session.firstStep;
  const position = session.words.steps.findIndex(({ id }) => id === step);
  if (position > 0) {
    // A lab from a Markdown link already uses the fragment for its file.
    const url = `${page}${page.includes('#') ? '&' : '#'}step-${step}`;
    starts.unshift({ label: `Step ${position + 1}, with the earlier steps solved`, url });
  }
  const shared = session.invitation.value;
  const record = shared !== undefined && 'inputs' in shared ? shared : session.recordStore?.record;
  if (record === undefined || listActions(record.inputs).length === 0) {
    return { starts, warning: '' };
  }
  const { length } = await writeLink(page, session.words.id, record);
  if (length > URL_LENGTH_MAX) {
    return { starts, warning: 'Your commands and faults don’t fit in a URL, so they’re left out.' };
  }
  starts.unshift({ label: 'This cluster, with your changes', url: page, record });
  return { starts, warning: formatOverflow(record.inputs) };
}
