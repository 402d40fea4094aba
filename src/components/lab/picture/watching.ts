import { useSignal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { LabSession } from '../../../lab/lab-session.ts';
import type { Layout } from './layout/layout.ts';
import { onResize } from '../on-resize.ts';

/** What the page leaves the picture. Units: pixels. */
export interface Room {
  readonly width: number;
  /** Beside the legend, and with the legend's place. */
  readonly height: number;
  readonly wholeHeight: number;
}

const unmeasured: Room = { width: 640, height: Infinity, wholeHeight: Infinity };

/**
 * The size of the drawing's frame, kept up to date. The frame asks for the height that cards need,
 * and gets what the page has: see picture.css. Where that is too little it asks for what rows need,
 * and leaves the rest to the terminal.
 */
export function useRoom(
  frame: RefObject<HTMLElement>,
  cardsAt: (width: number) => Layout,
  rowsIn: (room: Room) => Layout,
): Room {
  const room = useSignal(unmeasured);
  const measure = (): void => {
    const { current } = frame;
    if (current === null || current.clientWidth === 0) return;
    // Asked for at once, so that no picture is drawn for a height that is about to change.
    const cards = cardsAt(current.clientWidth);
    let next = askFor(cards, current);
    if (!fits(cards, next)) next = askFor(rowsIn(next), current);
    const { value } = room;
    const isSame =
      next.width === value.width &&
      next.height === value.height &&
      next.wholeHeight === value.wholeHeight;
    if (!isSame) room.value = next;
  };
  const latest = useRef(measure);
  latest.current = measure;
  useLayoutEffect(measure, [cardsAt]);
  useEffect(() => {
    if (frame.current === null) return undefined;
    // Rows leave room over, so a page that grows is seen only in the parts around the picture.
    const picture = frame.current.parentElement!;
    const parts = [frame.current, picture, ...picture.parentElement!.children];
    return onResize(parts, () => latest.current());
  }, []);
  return room.value;
}

/** Between the shelf and the frame, where one stands above the other. */
const SHELF_GAP_PX = 8;

function askFor({ height }: Layout, frame: HTMLElement): Room {
  frame.style.setProperty('--q-wanted', `${Math.ceil(height)}px`);
  const { clientHeight, clientWidth, parentElement: picture } = frame;
  const shelf = picture!.querySelector<HTMLElement>('.q-shelf');
  const above = shelf === null ? 0 : shelf.offsetHeight + SHELF_GAP_PX;
  const wholeHeight = picture!.clientHeight - above;
  return { width: clientWidth, height: clientHeight, wholeHeight };
}

/** The legend may lie in a corner of the cards, or stands below them. */
export function fits({ hasCorner, height }: Layout, room: Room): boolean {
  return height <= (hasCorner ? room.wholeHeight : room.height) + 1;
}

/** What of a lab is in view and shows its scenes. */
const viewsOf = new WeakMap<LabSession, Set<Element>>();

/** Asks the lab for scenes only while somebody can see them. */
export function useWatching(frame: RefObject<HTMLElement>, session: LabSession): void {
  useEffect(() => {
    const element = frame.current;
    if (element === null) return undefined;
    const views = viewsOf.get(session) ?? new Set([element]);
    viewsOf.set(session, views);
    const tell = (): void => {
      session.watch(views.size > 0 && document.visibilityState === 'visible');
    };
    const observer = new IntersectionObserver(([entry]) => {
      if (entry?.isIntersecting === false) views.delete(element);
      else views.add(element);
      tell();
    });
    observer.observe(element);
    document.addEventListener('visibilitychange', tell);
    return () => {
      views.delete(element);
      observer.disconnect();
      document.removeEventListener('visibilitychange', tell);
    };
  }, [session]);
}
