import { useSignal } from '@preact/signals';
import { useCallback, useEffect, useMemo, useRef } from 'preact/hooks';
import type { LabSession } from '../../../lab/lab-session.ts';
import { cablesOf } from './cables/cables.ts';
import Drawing from './Drawing.tsx';
import FaultMenu from './faults/FaultMenu.tsx';
import { menuOf } from './faults/fault-menus.ts';
import type { FaultChoice } from './faults/faults.ts';
import { layOutRows, NARROW_PX, needsRows } from './compact/row-layout.ts';
import { layOut } from './layout/layout.ts';
import type { Layout } from './layout/layout.ts';
import Legend from './messages/Legend.tsx';
import { hostPods } from './pods/owners.ts';
import type PodShelf from './pods/PodShelf.tsx';
import PictureSummary from './PictureSummary.tsx';
import { fits, useRoom, useWatching } from './watching.ts';

/**
 * The live picture: what runs, who leads, what travels, and the menus by which it breaks. Where the
 * page has no room for cards, or they have none for what is wrong, each machine is a row.
 */
export default function Picture({ session }: { session: LabSession }) {
  const frame = useRef<HTMLDivElement>(null);
  const open = useSignal<string | undefined>(undefined);
  useWatching(frame, session);
  useEffect(() => () => session.watch(true), []);

  const seen = session.scene.value;
  const chosen = useSignal<string | undefined>(undefined);
  const isCluster = seen?.machines.some(({ role }) => role === 'control-plane') === true;
  const scene = seen && isCluster ? hostPods(seen, chosen.value) : seen;
  const Shelf = useShelf(seen?.wishes !== undefined);
  const machines = scene?.machines ?? [];
  const names = machines.map((machine) => machine.name).join();
  const cardsAt = useCallback((width: number) => layOut(machines, width), [names]);
  const room = useRoom(frame, cardsAt, (box) => layOutRows(machines, box));
  const cards = useMemo(() => cardsAt(room.width), [cardsAt, room.width]);
  const hasCards = fits(cards, room) && !needsRows(machines);
  const layout = hasCards ? cards : layOutRows(machines, room);
  const cables = scene === undefined ? [] : cablesOf(scene, layout);
  const menu = scene && menuOf(open.value, scene, cables, layout);

  const close = (isFocusKept: boolean): void => {
    if (isFocusKept) focusButton(frame.current, open.value);
    open.value = undefined;
  };
  const choose = (choice: FaultChoice): void => {
    const place = choice.where === undefined ? '' : `${choice.where}: `;
    session.fault(choice.fault, `${choice.done} ${place}\`${choice.command}\``);
    close(true);
  };
  return (
    <section class={classOf(layout, isCluster)} aria-label="The cluster">
      {isCluster && (
        <div class="q-shelf">
          {Shelf && seen?.wishes && <Shelf wishes={seen.wishes} chosen={chosen} />}
        </div>
      )}
      <div class="q-frame" ref={frame}>
        {scene !== undefined && (
          <Drawing session={session} scene={scene} cables={cables} layout={layout} open={open} />
        )}
        {menu !== undefined && (
          <FaultMenu key={open.value} {...menu} onChoose={choose} onClose={close} />
        )}
      </div>
      <Legend />
      <PictureSummary session={session} />
    </section>
  );
}

function classOf({ hasCorner, rows, width }: Layout, hasShelf: boolean): string {
  const classes = [
    ...(hasShelf ? ['has-shelf'] : []),
    ...(hasCorner ? ['has-corner'] : []),
    ...(rows ? ['has-rows'] : []),
    ...(width < NARROW_PX ? ['is-narrow'] : []),
  ];
  return ['q-picture', ...classes].join(' ');
}

/** What tells pods by their owners comes when there are any: no prompt waits for it. */
function useShelf(isWanted: boolean): typeof PodShelf | undefined {
  const shelf = useSignal<{ readonly part: typeof PodShelf } | undefined>(undefined);
  useEffect(() => {
    if (!isWanted) return;
    import('./pods/PodShelf.tsx').then(
      (module) => (shelf.value = { part: module.default }),
      // Offline, the diagram still works without the shelf.
      () => undefined,
    );
  }, [isWanted]);
  return shelf.value?.part;
}

function focusButton(frame: HTMLElement | null, id: string | undefined): void {
  frame?.querySelector<SVGGElement>(`[data-opens="${id}"]`)?.focus();
}
