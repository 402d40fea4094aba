import { formatInline } from '../../ui/format-inline.ts';

/** Text with `code` in backticks, as in a quiz. The lab's CodeText would load the lab with it. */
export default function Text({ text }: { text: string }) {
  return <span dangerouslySetInnerHTML={{ __html: formatInline(text) }} />;
}
