import CodeText from '../ui/CodeText.tsx';

/** @param items have `code` in backticks */
export default function TextList({ items }: { items: readonly string[] }) {
  if (items.length === 0) return null;
  return (
    <ul class="q-designer-list">
      {items.map((text, at) => (
        <li key={at}>
          <CodeText text={text} />
        </li>
      ))}
    </ul>
  );
}
