import { useEffect, useRef } from 'preact/hooks';
import { announce } from './announce.ts';

/** Confirms that a link or a file has gone out. Render it beside the button that sent it. */
export default function Copied({ text }: { text: string }) {
  const element = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    element.current?.scrollIntoView({ block: 'nearest' });
    announce(text, 'reply');
  }, [text]);
  return (
    <span class="q-copied" ref={element}>
      <span aria-hidden="true">✓ </span>
      {text}
    </span>
  );
}
