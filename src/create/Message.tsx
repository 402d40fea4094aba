import { codeSpan } from '../ui/code-span.ts';
import CodeText from '../ui/CodeText.tsx';

const FENCE = /```\w+(?: (?:check|fails|skip|solution|unreachable|on=\w+))*/g;

/** A message for a file's author. It may quote an opening fence, whose backticks are literal. */
export default function Message({ text }: { text: string }) {
  return <CodeText text={text.replaceAll(FENCE, codeSpan)} />;
}
