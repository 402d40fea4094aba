import { listRepeats, type Repeat } from '../repeats.ts';
import { outlineOf, type Runbook, type Section } from '../runbooks.ts';
import { FIELD } from '../values/fill.ts';

/** What a runbook's page holds as JSON, since its own text may have been translated. */
export interface PageData {
  readonly slug: string;
  readonly title: string;
  readonly isStacked: boolean;
  readonly sections: readonly Pick<Section, 'anchor' | 'heading' | 'isStep' | 'text'>[];
  /** The anchors of the steps above the way back. */
  readonly steps: readonly string[];
  readonly repeats: readonly Repeat[];
  /** The field for a host that's in the list of members, and that the page takes out. */
  readonly victim: string | undefined;
}

export function describePage(runbook: Runbook, title = runbook.title): PageData {
  const { sections, slug, topology } = runbook;
  return {
    slug,
    title,
    isStacked: topology.tags.includes('stacked'),
    sections: sections.map(({ anchor, heading, isStep, text }) => ({
      anchor,
      heading,
      isStep,
      text,
    })),
    steps: outlineOf(sections).flatMap(({ steps }) => steps.map(({ anchor }) => anchor)),
    repeats: listRepeats(runbook),
    victim: findVictim(sections),
  };
}

function findVictim(sections: readonly Section[]): string | undefined {
  const variables = sections
    .filter(({ isStep }) => isStep)
    .flatMap(({ text }) => [...text.matchAll(FIELD)].map(([, variable]) => variable));
  // Such a page's list has none of the lost hosts.
  if (variables.includes('LOST')) return undefined;
  return ['FAILED', 'NODE'].find((variable) => variables.includes(variable));
}
