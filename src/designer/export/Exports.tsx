import { useSignal } from '@preact/signals';
import { formatCluster } from '../../../labs/designer/design.ts';
import { configurationOf } from '../../../labs/designer/export/index.ts';
import { formatReport } from '../../../labs/designer/report/index.ts';
import { download } from '../../ui/download.ts';
import CopyButton from '../../ui/CopyButton.tsx';
import type { DesignerState, Side } from '../designer-state.ts';
import Fold from '../Fold.tsx';
import { fileNameOf, saveReport } from './save-report.ts';
import { tarArchive } from './tar-archive.ts';

export default function Exports({ state }: { state: DesignerState }) {
  return (
    <section class="q-designer-section q-designer-stack" aria-labelledby="q-exports">
      <h2 id="q-exports">Share and export</h2>
      <div class="q-designer-row q-designer-link">
        <input readOnly aria-label="Link to this page" value={state.link} />
        <CopyButton class="q-designer-copy" label="Copy link" text={state.link} />
      </div>
      <div class="q-designer-sides">
        {state.sides.value.map((side) => (
          <div key={side.slot} class="q-designer-stack" role="group" aria-label={side.name}>
            {side.name && <h3>{side.name}</h3>}
            <Fold title="Report" note="Markdown">
              <Report side={side} />
            </Fold>
            <Fold title="Configuration" note="kubeadm and load balancer files">
              <Configuration side={side} />
            </Fold>
            <Fold title="Cluster description" note="For a Markdown lab’s frontmatter">
              <FileView name="Cluster description" text={formatCluster(side.drill.design)} />
              <CopyButton
                class="q-designer-copy"
                label="Copy description"
                text={formatCluster(side.drill.design)}
              />
            </Fold>
          </div>
        ))}
      </div>
    </section>
  );
}

function Report({ side }: { side: Side }) {
  if (side.drill.results.length === 0) return <p>Run the failures to get a report.</p>;
  const text = formatReport(side.drill);
  return (
    <>
      <div class="q-designer-row">
        <button type="button" onClick={() => saveReport(side)}>
          Download report
        </button>
        <CopyButton class="q-designer-copy" label="Copy report" text={text} />
      </div>
      <FileView name="Report" text={text} />
    </>
  );
}

function Configuration({ side }: { side: Side }) {
  const files = configurationOf(side.drill.design);
  const chosen = useSignal('');
  const shown = files.find(({ path }) => path === chosen.value) ?? files[0]!;
  const save = (): void => {
    const folder = fileNameOf(side);
    const entries = files.map(({ path, text }) => ({ path: `${folder}/${path}`, text }));
    const archive = tarArchive(entries, new Date());
    download(new File([archive], `${folder}.tar`, { type: 'application/x-tar' }));
  };
  return (
    <>
      <div class="q-designer-row">
        <button type="button" onClick={save}>
          Download all {files.length} files (.tar)
        </button>
        <select
          aria-label="File to view"
          value={shown.path}
          onChange={({ currentTarget }) => (chosen.value = currentTarget.value)}
        >
          {files.map(({ path }) => (
            <option key={path} value={path}>
              {path}
            </option>
          ))}
        </select>
      </div>
      <FileView key={shown.path} name={shown.path} text={shown.text} />
    </>
  );
}

function FileView({ name, text }: { name: string; text: string }) {
  return (
    <pre
      tabIndex={0}
      role="group"
      aria-label={name}
      class={/^Report|\.md$/.test(name) ? 'is-prose' : undefined}
    >
      {text}
    </pre>
  );
}
