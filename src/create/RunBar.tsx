import { useSignal } from '@preact/signals';
import type { LabDocument } from '../../labs/host/protocol/lab-file.ts';
import { routeOf } from '../../labs/host/protocol/page-links.ts';
import { fileNameOf } from './drafts.ts';
import Modal from './Modal.tsx';
import Share from './Share.tsx';
import { templates } from './templates.ts';
import type { Workbench } from './workbench.ts';
import { reviewOutgoing } from '../ui/review/review-outgoing.ts';

const tabs = [
  ['write', 'Write'],
  ['preview', 'Preview'],
] as const;

/** The tabs, the main actions, and whether the lab runs the text in the editor. */
export default function RunBar({ bench }: { bench: Workbench }) {
  const shared = useSignal<LabDocument | undefined>(undefined);
  const isStale = needsRun(bench);
  const switchTab = ({ currentTarget, key }: KeyboardEvent): void => {
    if (key !== 'ArrowLeft' && key !== 'ArrowRight') return;
    const other = (currentTarget as Element).querySelector<HTMLElement>('[aria-selected=false]')!;
    other.click();
    other.focus();
  };
  return (
    <>
      <div class="q-create-actions">
        <div role="tablist" aria-label="View" onKeyDown={switchTab}>
          {tabs.map(([tab, label]) => (
            <button
              key={tab}
              type="button"
              role="tab"
              id={`q-create-tab-${tab}`}
              aria-controls={`q-create-${tab}`}
              aria-selected={tab === bench.tab.value}
              tabIndex={tab === bench.tab.value ? 0 : -1}
              onClick={() => (bench.tab.value = tab)}
            >
              {label}
            </button>
          ))}
        </div>
        <button
          type="button"
          class={isStale ? 'q-primary' : undefined}
          title="Start a cluster for this text (Ctrl+Enter)"
          onClick={() => void bench.run()}
        >
          Run
        </button>
        <button
          type="button"
          title="Run every command and check on a separate cluster"
          onClick={() => void bench.startTest()}
        >
          Test
        </button>
        <button
          type="button"
          title="Guess the settings that make a runbook run here"
          onClick={() => bench.startAdapt()}
        >
          Adapt
        </button>
        <button type="button" onClick={async () => (shared.value = await reviewDraft(bench))}>
          Share
        </button>
      </div>
      <p class={isStale ? 'q-create-status is-stale' : 'q-create-status'} role="status">
        {describeLab(bench)}
      </p>
      {shared.value && (
        <Modal
          title={`Share this ${routeOf(shared.value)}`}
          onClose={() => (shared.value = undefined)}
        >
          <Share lab={shared.value} name={fileNameOf(bench.draft.value)} />
        </Modal>
      )}
    </>
  );
}

function needsRun({ isRunningDraft, lab, reading }: Workbench): boolean {
  return reading.value !== undefined && lab.value?.isLab !== false && !isRunningDraft.value;
}

function describeLab({ isRunningDraft, lab, reading, running, session, tab }: Workbench): string {
  if (reading.value === undefined) return '';
  if (lab.value?.isLab === false)
    return 'This page has nothing to run. See it in Preview, or share it.';
  if (running.value === undefined) return 'No lab is running yet. Click Run to start one.';
  if (!isRunningDraft.value) return 'The lab is running a different text. Click Run to update it.';
  if (session.value?.failure.value?.setup) return 'The lab didn’t start, because its setup failed.';
  return tab.value === 'write'
    ? 'The lab is running this text. Try its commands in Preview.'
    : 'The lab is running this text. Readers also get a progress bar and a step menu.';
}

/** Resolves to undefined if the draft has a mistake, or the author cancels. */
async function reviewDraft(bench: Workbench): Promise<LabDocument | undefined> {
  const lab = await bench.readForLink();
  if (lab === undefined) return undefined;
  const { text } = lab.source;
  const isTemplate = templates.some((template) => template.text === text);
  const title = lab.isLab ? 'Your Markdown file, with its solutions' : 'Your Markdown file';
  const texts = isTemplate ? [] : [{ title, text }];
  return (await reviewOutgoing({ what: 'link', action: 'Continue', texts })) ? lab : undefined;
}
