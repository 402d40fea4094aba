import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { onResize } from './on-resize.ts';

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Room for the rings that reach past the outermost boxes of a drawing. */
export const DRAWING_MARGIN = 2;

/** An element's size, or undefined until it has one. A hidden element keeps its last size. */
export function useSize(element: RefObject<HTMLElement>): Size | undefined {
  const [size, setSize] = useState<Size>();
  useLayoutEffect(() => {
    const measure = (): void => {
      const { offsetHeight: height = 0, offsetWidth: width = 0 } = element.current ?? {};
      if (width === 0) return;
      setSize((old) => (old?.width === width && old.height === height ? old : { width, height }));
    };
    measure();
    return onResize([element.current!], measure);
  }, []);
  return size;
}
