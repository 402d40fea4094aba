import { isShortCode, splitCodeSpans } from './code-span.ts';

/** Plain text in which backticks mark code. */
export default function CodeText({ text }: { text: string }) {
  const asCode = (part: string) => (
    <code data-short={isShortCode(part) ? '' : undefined}>{part}</code>
  );
  return <>{splitCodeSpans(text).map((part, index) => (index % 2 === 0 ? part : asCode(part)))}</>;
}
