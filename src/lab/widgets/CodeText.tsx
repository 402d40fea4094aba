import { splitCodeSpans } from './code-span.ts';

/** The limit in scripts/site/short-code.mjs, which marks the chapters' code in the same way. */
const SHORT_CODE_CHARACTERS = 28;

/** Plain text in which backticks mark code. */
export default function CodeText({ text }: { text: string }) {
  const asCode = (part: string) => (
    <code data-short={part.length <= SHORT_CODE_CHARACTERS ? '' : undefined}>{part}</code>
  );
  return <>{splitCodeSpans(text).map((part, index) => (index % 2 === 0 ? part : asCode(part)))}</>;
}
