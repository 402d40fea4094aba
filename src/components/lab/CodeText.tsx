import { splitCodeSpans } from '../../lab/code-span.ts';

/** Plain text in which backticks mark code. */
export default function CodeText({ text }: { text: string }) {
  return (
    <>{splitCodeSpans(text).map((part, index) => (index % 2 === 0 ? part : <code>{part}</code>))}</>
  );
}
