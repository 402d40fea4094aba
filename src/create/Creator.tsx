import { useLayoutEffect, useRef } from 'preact/hooks';
import type { LabDocument } from '../../labs/host/protocol/lab-file.ts';
import LabText from '../document/markdown/LabText.tsx';
import { showTextPage } from '../document/text-page/TextPage.tsx';
import { load } from '../ui/loading/report.ts';
import Adapt from './Adapt.tsx';
import FileBar from './FileBar.tsx';
import Results from './Results.tsx';
import RunBar from './RunBar.tsx';
import type { Workbench } from './workbench.ts';

/** The left half of /create/: the toolbars, the editor or its preview, and the results. */
export default function Creator({ bench }: { bench: Workbench }) {
  const tab = bench.tab.value;
  return (
    <div class="q-create-frame" data-tab={tab}>
      <div class="q-create-bars not-content print:hidden">
        <FileBar bench={bench} />
        <RunBar bench={bench} />
        {bench.adaptation.value && <Adapt bench={bench} adaptation={bench.adaptation.value} />}
        <p class="q-create-notice" role="alert">
          {bench.notice}
        </p>
      </div>
      <div
        id="q-create-write"
        class="q-create-write not-content"
        role="tabpanel"
        aria-labelledby="q-create-tab-write"
        hidden={tab !== 'write'}
      >
        <div class="q-create-editor" />
        <p id="q-create-keys" class="sr-only">
          Control+Enter runs the text. Control+] indents a line, and Control+[ outdents it.
        </p>
      </div>
      <Results bench={bench} />
      <div
        id="q-create-preview"
        role="tabpanel"
        aria-labelledby="q-create-tab-preview"
        hidden={tab !== 'preview'}
        data-lab-text
      >
        <Preview bench={bench} />
      </div>
    </div>
  );
}

function PagePreview({ page }: { page: LabDocument }) {
  const holder = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    void load('The preview', showTextPage(page, holder.current!, { isPreview: true }));
  }, []);
  return <div ref={holder} />;
}

/** The running lab's own text is tied to its steps, so it's shown whenever it's up to date. */
function Preview({ bench }: { bench: Workbench }) {
  const holder = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => holder.current!.append(bench.runningText), []);
  const isRunning = bench.isRunningDraft.value;
  const lab = bench.tab.value === 'preview' ? bench.lab.value : undefined;
  const nodes = lab?.body.filter((node) => typeof node === 'string' || node.kind !== 'step');
  return (
    <>
      {lab && <p class="q-create-title">{lab.words.title}</p>}
      <div ref={holder} hidden={!isRunning} />
      {lab?.isLab === false && <PagePreview key={lab.file.id} page={lab} />}
      {lab?.isLab && nodes && !isRunning && (
        <div>
          <LabText nodes={nodes} />
        </div>
      )}
    </>
  );
}
