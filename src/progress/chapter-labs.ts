import type { CollectionEntry } from 'astro:content';
import { loadLessonText } from '../lab/steps/load-steps.ts';
import { outlineLab } from './lab-outline.ts';
import type { LabOutline } from './outline.ts';

type Page = Pick<CollectionEntry<'docs'>, 'data' | 'body'>;

const SECOND_LAB = /<(?:ChangeCluster\b[^>]*?\blesson|StepperPage\s+lab)=["']([^"']+)/g;

const STEP_LAB = /<StepperPage\b[^>]*?\blab=["']([^"']+)/g;

/**
 * Lists a page's own lab, then any labs it switches to. Empty for the playground and the lab
 * editor, which have no steps of their own.
 */
export async function outlineLabs({ data, body = '' }: Page): Promise<LabOutline[]> {
  if (data.lab === undefined || data.lab === 'markdown') return [];
  const find = (pattern: RegExp): string[] => [...body.matchAll(pattern)].map(([, id]) => id!);
  const stepLabs = find(STEP_LAB);
  const ids = new Set([data.lab, ...stepLabs, ...find(SECOND_LAB)]);
  const labs = await Promise.all([...ids].map(async (id) => outlineLab(await loadLessonText(id))));
  return labs
    .map((lab, at) => (at > 0 && stepLabs.includes(lab.id) ? { ...lab, joinsFirst: true } : lab))
    .filter(({ guided, unguided }) => guided.length + unguided.length > 0);
}
