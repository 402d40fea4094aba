/* Shortens a chain whose branches say the same about several hosts. */
import { formatList, present, type Finding } from './finding.ts';
import { formatStatement } from './statement.ts';

/** The same for findings that differ only in their host. */
function frameOf(finding: Finding): string | undefined {
  const { because = [], perHost, text } = finding;
  // A rule may have built on another's finding, and replaced its text.
  if (!perHost || perHost.format(perHost.host, false) !== text) return undefined;
  // After a merge, “it” could be any of them.
  if (present(because).some(({ refersBack }) => refersBack)) return undefined;
  return formatStatement({ ...finding, text: perHost.format('', true) });
}

/** The first finding, merged with those that differ from it only in their host. */
export function mergeParallel(findings: readonly Finding[]): {
  readonly merged: Finding;
  readonly members: readonly Finding[];
} {
  const first = findings[0]!;
  const frame = frameOf(first);
  // A dead end mustn't borrow the cause of its neighbor.
  const members = findings.filter(
    (finding) => frame && frameOf(finding) === frame && isDeadEnd(finding) === isDeadEnd(first),
  );
  const hosts = [...new Set(members.map(({ perHost }) => perHost!.host))];
  if (hosts.length < 2) return { merged: first, members: [first] };
  const isShared = members.every(({ mechanism }) => mechanism === first.mechanism);
  const merged = {
    ...first,
    text: first.perHost!.format(formatList(hosts.sort()), true),
    mechanism: isShared ? first.mechanism : undefined,
    because: members.flatMap(({ because = [] }) => because),
    causes: members.flatMap(({ causes = [] }) => causes),
  };
  return { merged, members };
}

const isDeadEnd = ({ because = [], causes = [] }: Finding): boolean =>
  present(because).length + present(causes).length === 0;

/**
 * Moves a finding behind a sibling that it explains. Two dead hosts then appear once, as the reason
 * for the lost quorum, instead of ahead of it.
 */
export function sortByDepth(findings: readonly Finding[]): Finding[] {
  const below = new Set(findings.flatMap(({ because = [] }) => present(because)));
  for (const { because = [] } of below) for (const one of present(because)) below.add(one);
  const texts = new Set([...below].map(formatStatement));
  const isBelow = (finding: Finding): number => Number(texts.has(formatStatement(finding)));
  return findings.toSorted((a, b) => isBelow(a) - isBelow(b));
}
