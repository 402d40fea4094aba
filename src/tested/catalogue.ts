/* The procedures whose runs on a real cluster are recorded, and which the site's pages cite. */
import { readdirSync, readFileSync } from 'node:fs';
import { readLabFile } from '../../labs/markdown/index.ts';
import { oncePerBuild } from '../curriculum/once-per-build.ts';
import { composeLab, readChangeRehearsals, readRehearsals } from '../runbooks/compose-rehearsal.ts';
import { designProcedure, testedDesigns } from './exported-designs.ts';
import { procedureOf, type Procedure } from './procedure.ts';
import { applyState, startingStates } from '../../content/practice/real-cluster/starting-states.ts';

export interface Listed {
  /** The argument of `npm run test:real`. */
  readonly name: string;
  /** A rehearsal's name, or `designer`. */
  readonly page: string;
  /** The rehearsal's. */
  readonly title?: string;
  /** What sets it apart from the page's other procedures. */
  readonly label?: string;
  /** The slugs of the runbooks that it takes steps from. */
  readonly runbooks?: readonly string[];
  readonly read: () => Procedure;
}

/** Markdown labs named `REHEARSAL.NAME.md`, whose `description` is their label. */
const SCENARIOS = 'content/practice/real-cluster/scenarios';

export function listProcedures(): Listed[] {
  const rehearsals = [...readRehearsals(), ...readChangeRehearsals()].flatMap(
    ({ name, runbooks, text, title }) => [
      { name, page: name, title, runbooks, read: () => readMarkdown(text) },
      ...startingStates
        .filter(({ rehearsal }) => rehearsal === name)
        .map((state) => ({
          name: `${name}:${state.name}`,
          page: name,
          title,
          label: state.label,
          runbooks,
          read: () => readMarkdown(applyState(state, text)),
        })),
    ],
  );
  const designs = Object.entries(testedDesigns).map(([name, design]) => ({
    name: `designer:${name}`,
    page: 'designer',
    label: `with ${name} etcd${design.loadBalancers > 1 ? ' and a virtual IP' : ''}`,
    read: () => designProcedure(design),
  }));
  const scenarios = readdirSync(SCENARIOS).map((file) => {
    const [page = '', name] = file.split('.');
    const { runbooks, text } = composeLab(readFileSync(`${SCENARIOS}/${file}`, 'utf8'));
    const label = /^description: (.*)/m.exec(text)![1]!;
    const { title = page } = rehearsals.find((one) => one.name === page)!;
    return {
      name: `${page}:${name}`,
      page,
      title,
      label,
      runbooks,
      read: () => readMarkdown(text),
    };
  });
  return [...rehearsals, ...scenarios, ...designs];
}

export const listProceduresOnce = oncePerBuild(listProcedures);

const readMarkdown = oncePerBuild((text: string): Procedure =>
  procedureOf(readLabFile(new TextEncoder().encode(text), 'Lab'), text),
);
