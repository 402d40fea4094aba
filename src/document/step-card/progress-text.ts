/* What's said when a step passes. The footer counts sections without a check too, so these do. */
interface Section {
  readonly id?: string | undefined;
  readonly title: string;
}

/** The section after the last step with a check, such as "Verify the backup". */
function findClosingSection(sections: readonly Section[]): Section | undefined {
  const last = sections.findLastIndex(({ id }) => id !== undefined);
  return last === -1 ? undefined : sections[last + 1];
}

export function describePassed(
  sections: readonly Section[],
  passed: { readonly id: string; readonly done: string },
  nextId: string | undefined,
): string {
  const at = sections.findIndex(({ id }) => id === passed.id);
  const next =
    nextId === undefined ? findClosingSection(sections) : sections.find(({ id }) => id === nextId);
  const rest = next ? `Step ${sections.indexOf(next) + 1}: ${next.title}.` : 'All steps are done.';
  return `Step ${at + 1} is done: ${passed.done} ${rest}`;
}

export function describeWhatsLeft(sections: readonly Section[]): string {
  const closing = findClosingSection(sections);
  return closing
    ? `Continue with “${closing.title}”.`
    : 'Keep experimenting with this cluster, or move on.';
}
