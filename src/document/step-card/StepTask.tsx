import { NameFinder } from '../../chapter/names/find-names.ts';
import { pageNames, showName, showProse } from '../../chapter/names/show-names.ts';
import { isShortCode, splitCodeSpans } from '../../ui/code-span.ts';

/** What a step asks for, with its `code` and its names marked. */
export default function StepTask({ text }: { text: string }) {
  const finder = new NameFinder(pageNames.vocabulary);
  const showCode = (code: string) => (
    <code data-short={isShortCode(code) ? '' : undefined}>
      {showName(code, finder.match(code))}
    </code>
  );
  const parts = splitCodeSpans(text);
  return <>{parts.map((part, at) => (at % 2 === 0 ? showProse(part, finder) : showCode(part)))}</>;
}
