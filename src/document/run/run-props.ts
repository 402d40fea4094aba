import { checkFieldNames } from '../../../labs/topology/check-names.ts';

const NAMES = ['command', 'machine', 'prints', 'fails', 'seconds', 'trace', 'reveals'];

/** @throws for a prop that `<Run>` would ignore, such as `print`, whose text nothing would test */
export function assertRunProps(page: string, props: object): void {
  // Astro adds a `data-` attribute for the scoped styles of the page.
  const own = Object.entries(props).filter(([name]) => !name.startsWith('data-'));
  const mistake = checkFieldNames(Object.fromEntries(own), NAMES);
  if (mistake !== undefined) throw new Error(`${page}: in a <Run>, ${mistake}.`);
}
