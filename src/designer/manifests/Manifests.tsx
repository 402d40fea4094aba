import { useRef } from 'preact/hooks';
import { count } from '../../../labs/designer/phrases.ts';
import { formatWorkload, type Workloads } from '../../../labs/designer/workloads.ts';
import { fromPicker } from '../../lab/manifests/dropped-files.ts';
import CodeText from '../../ui/CodeText.tsx';
import Fold from '../Fold.tsx';
import TextList from '../TextList.tsx';
import example from './example.yaml?raw';
import type { ManifestsState } from './manifests-state.ts';

interface Props {
  manifests: ManifestsState;
}

const NAMES_SHOWN_MAX = 12;

export default function Manifests({ manifests }: Props) {
  const workloads = manifests.workloads.value;
  return (
    <Fold
      title="Your manifests"
      note={workloads ? summarize(workloads) : 'Optional: see which of your workloads survive'}
      isOpen={manifests.isOpen}
    >
      <p>
        Drop YAML files or a folder here, or paste the output of <code>helm template</code>. Each
        set of manifests replaces the last.
      </p>
      <Sources manifests={manifests} />
      <p role="status">
        {manifests.isReading.value ? 'Reading the manifests…' : workloads && listNames(workloads)}
      </p>
      {manifests.error.value !== '' && (
        <p class="q-designer-error" role="alert">
          <CodeText text={manifests.error.value} />
        </p>
      )}
      {workloads && (
        <TextList
          items={[
            ...workloads.warnings,
            ...workloads.unjudged.map(({ what, why }) => `${what} can’t be judged. ${why}`),
          ]}
        />
      )}
      <p class="q-designer-note">
        Nothing is uploaded, and this page’s URL has no manifests. Your browser keeps only the
        workloads’ names and scheduling settings. Links to a lab or playground carry those too, but
        no Secrets.
      </p>
    </Fold>
  );
}

function summarize({ names, running = [], unjudged }: Workloads): string {
  if (running.some(({ pods }) => pods)) {
    return `A dump of ${count(running.length, 'running workload')}, judged on placement only`;
  }
  const rest = unjudged.length > 0 ? `, and ${unjudged.length} that can’t be judged` : '';
  const judged = names.filter(
    (name) => !unjudged.some(({ what }) => what === formatWorkload(name)),
  );
  return count(judged.length, 'workload') + rest;
}

function listNames({ names }: Workloads): string {
  if (names.length === 0) return 'These manifests have no workloads that can be simulated.';
  const shown = names.slice(0, NAMES_SHOWN_MAX).map(formatWorkload).join(', ');
  const more = names.length - NAMES_SHOWN_MAX;
  return `Found ${shown}${more > 0 ? ` and ${more} more` : ''}.`;
}

function Sources({ manifests }: Props) {
  const { pasted } = manifests;
  const field = useRef<HTMLTextAreaElement>(null);
  const useExample = (): void => {
    pasted.value = example;
    void manifests.addText('example.yaml', example);
  };
  const remove = (): void => {
    manifests.remove();
    field.current!.focus();
  };
  return (
    <>
      <div class="q-designer-row">
        <Picker manifests={manifests} label="Choose files" />
        <Picker manifests={manifests} label="Choose a folder" isFolder />
        <button type="button" onClick={useExample}>
          Try an example
        </button>
      </div>
      <textarea
        ref={field}
        rows={4}
        aria-label="Pasted manifests"
        placeholder={
          manifests.workloads.value ? 'To change the manifests, paste them here' : 'Paste YAML here'
        }
        spellcheck={false}
        autocapitalize="off"
        value={pasted.value}
        onInput={({ currentTarget }) => (pasted.value = currentTarget.value)}
      />
      <div class="q-designer-row">
        <button
          type="button"
          disabled={pasted.value.trim() === ''}
          onClick={() => void manifests.addText('pasted.yaml', pasted.value)}
        >
          Use this YAML
        </button>
        {manifests.workloads.value && (
          <button type="button" onClick={remove}>
            Remove manifests
          </button>
        )}
      </div>
    </>
  );
}

function Picker({ isFolder, label, manifests }: Props & { label: string; isFolder?: true }) {
  const input = useRef<HTMLInputElement>(null);
  const open = (): void => {
    input.current!.webkitdirectory = isFolder === true;
    input.current!.click();
  };
  const choose = (): void => {
    const files = fromPicker(input.current!.files ?? []);
    // Otherwise, choosing the same file after editing it would fire no event.
    input.current!.value = '';
    if (files.length > 0) void manifests.add(files);
  };
  return (
    <>
      <button type="button" onClick={open}>
        {label}
      </button>
      <input ref={input} type="file" multiple hidden onChange={choose} />
    </>
  );
}
