const NAMES = ['command', 'machine', 'prints', 'fails', 'seconds', 'trace', 'reveals'];

/** @throws for a prop that `<Run>` would ignore, such as `print`, whose text nothing would test */
export function assertRunProps(page: string, props: object): void {
  // Astro adds a `data-` attribute for the scoped styles of the page.
  const unknown = Object.keys(props).find(
    (one) => !NAMES.includes(one) && !one.startsWith('data-'),
  );
  if (unknown === undefined) return;
  throw new Error(`${page}: <Run> has no prop \`${unknown}\`. Use one of: ${NAMES.join(', ')}.`);
}
