import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { onResize } from './on-resize.ts';

interface Props {
  frame: RefObject<HTMLElement>;
  /** The frame is measured again whenever this changes. */
  content: unknown;
}

/** Overflow smaller than this is just the drawing's margin, and gets no scroll cue. */
const HIDDEN_MIN_PX = 6;

/** Fades the edge of a frame while more of its content lies beyond it. */
export default function ScrollCue({ frame, content }: Props) {
  const [edge, setEdge] = useState<'bottom' | 'right'>();
  useEffect(() => {
    const element = frame.current!;
    const measure = (): void => {
      const below = element.scrollHeight - element.clientHeight - element.scrollTop;
      const beside = element.scrollWidth - element.clientWidth - element.scrollLeft;
      setEdge(below > HIDDEN_MIN_PX ? 'bottom' : beside > HIDDEN_MIN_PX ? 'right' : undefined);
    };
    measure();
    element.addEventListener('scroll', measure);
    const stopResizing = onResize([element, ...element.children], measure);
    return () => {
      element.removeEventListener('scroll', measure);
      stopResizing();
    };
  }, [content]);
  return edge ? <div class={`q-scroll-cue is-${edge}`} aria-hidden="true" /> : null;
}
