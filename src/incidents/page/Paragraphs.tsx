import CodeText from '../../ui/CodeText.tsx';

/** Plain text in which a blank line separates paragraphs and backticks mark code. */
export default function Paragraphs({ text }: { text: string }) {
  return (
    <>
      {text.split('\n\n').map((paragraph) => (
        <p key={paragraph}>
          <CodeText text={paragraph} />
        </p>
      ))}
    </>
  );
}
