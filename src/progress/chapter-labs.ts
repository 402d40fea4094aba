import type { CollectionEntry } from 'astro:content';
import type { Repeat } from '../../labs/lessons/kit/definition/steps.ts';
import { checkStepId } from '../curriculum/check-step-id.ts';
import { loadLessonText, loadRepeats } from '../curriculum/load-steps.ts';
import { oncePerBuild } from '../curriculum/once-per-build.ts';
import { outlineLab, withOnlyMarked } from './lab-outline.ts';
import type { LabOutline } from './outline.ts';

type Page = Pick<CollectionEntry<'docs'>, 'id' | 'data' | 'body'>;

const SECOND_LAB = /<(?:ChangeCluster\b[^>]*?\blesson|StepperPage\b[^>]*?\blab)=["']([^"']+)/g;
const STEP_MARKER = /<Step\s+id=["']([^"']+)/g;

/**
 * Lists a page's own lab, then any labs it switches to. Empty for the playground and the lab
 * editor, which have no steps of their own.
 */
export function outlineLabs(page: Page): Promise<LabOutline[]> {
  return outlineOnce(page.id, page);
}

const outlineOnce = oncePerBuild(readOutlines);

async function readOutlines(slug: string, { data, body = '' }: Page): Promise<LabOutline[]> {
  if (data.lab === undefined || data.lab === 'markdown') return [];
  const ids = new Set([data.lab, ...[...body.matchAll(SECOND_LAB)].map(([, id]) => id!)]);
  // Outside Essentials, a chapter counts as finished without its second lab.
  const needsAll = data.lab.startsWith('essentials');
  const labs = await Promise.all([...ids].map((id) => loadLessonText(id)));
  const marked = [...body.matchAll(STEP_MARKER)].map(([, id]) => id!);
  const mistake = marked.map((id) => checkStepId(id, labs)).find(Boolean);
  if (mistake !== undefined) throw new Error(`In the page ${slug}, ${mistake}`);

  const repeats = await loadRepeats(slug);
  return labs
    .map((lab) => withOnlyMarked(outlineLab(lab), marked))
    .map((lab) => (lab.id === slug ? withOriginals(lab, repeats) : lab))
    .map((lab, at) => (at > 0 && needsAll ? { ...lab, joinsFirst: true } : lab))
    .filter(({ guided, unguided }) => guided.length + unguided.length > 0);
}

/** Only for the lab's own chapter. A team's page on the same lab offers no skip. */
function withOriginals(outline: LabOutline, repeats: ReadonlyMap<string, Repeat>): LabOutline {
  if (repeats.size === 0) return outline;
  const originals = [...repeats].map(([id, { lab, step }]) => [id, [lab, step]] as const);
  return { ...outline, originals: Object.fromEntries(originals) };
}
