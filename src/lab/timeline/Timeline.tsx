import './timeline.css';
import { useSignal } from '@preact/signals';
import type { Rewinder } from './rewinder.ts';
import { BRANCHES_KEPT } from './branches.ts';
import ActionList from './ActionList.tsx';
import { useFocusKept } from './keep-focus.ts';
import MomentMenu from './MomentMenu.tsx';
import UnderWay from './UnderWay.tsx';
import { branchEntriesOf } from './labels.ts';

/** The clock menu's rewind controls: what was done in this run, and the previous runs. */
export default function Timeline({ traveller }: { traveller: Rewinder }) {
  const menuAnchor = useSignal<HTMLElement | undefined>(undefined);
  const isUnderWay = traveller.underWay.value !== undefined;
  const parts = useFocusKept(traveller);
  return (
    <div class="q-timeline-parts" ref={parts}>
      {isUnderWay ? <UnderWay traveller={traveller} /> : <ActionList traveller={traveller} />}
      {!isUnderWay && traveller.ways.all.value.length > 0 && (
        <button
          type="button"
          aria-haspopup="menu"
          onClick={({ currentTarget }) => (menuAnchor.value = currentTarget)}
        >
          Previous runs
        </button>
      )}
      {menuAnchor.value !== undefined && (
        <MomentMenu
          title={`Return to a previous run (the last ${BRANCHES_KEPT} are kept)`}
          moments={branchEntriesOf(traveller)}
          anchor={menuAnchor.value}
          onClose={() => (menuAnchor.value = undefined)}
        />
      )}
    </div>
  );
}
