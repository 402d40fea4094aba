import { useRef } from 'preact/hooks';
import { HINT_COUNT } from '../../../labs/host/protocol/incident-result.ts';
import CodeText from '../../ui/CodeText.tsx';
import { isHelpOff } from '../../progress/practice/page-run.ts';
import type { GuideProps } from './Guide.tsx';
import { showGuideSection, showLiveStatus } from './guide-navigation.ts';
import Dialog from '../../ui/Dialog.tsx';

const GRADES = ['Where to look', 'What to look for', 'What’s wrong'];

/** Offers help in stages: the written hints, the live diagram, then the solution. */
export default function Hints({ session, play }: GuideProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const brief = play.brief.value;
  const { hints, isDiagramLive } = play.help.value;
  const showSolution = (): void => {
    dialog.current?.close();
    play.recordHelp({ isSolutionShown: true });
    showGuideSection(session, 'debrief', true);
  };
  if (isHelpOff.value) return <p class="q-notes">Hints are off during the on-call check.</p>;
  return (
    <section aria-labelledby="hints">
      <h2 id="hints" tabIndex={-1}>
        Hints
      </h2>
      <ol class="q-hints">
        {brief?.hints.slice(0, hints).map((hint, at) => (
          <li key={hint}>
            <strong>{GRADES[at]}.</strong> <CodeText text={hint} />
          </li>
        ))}
      </ol>
      <div class="q-row">
        {!isDiagramLive && (
          <button type="button" disabled={!brief} onClick={() => showLiveStatus(session, play)}>
            Show live status
          </button>
        )}
        <button
          type="button"
          class={hints < HINT_COUNT ? 'q-quiet' : undefined}
          disabled={!brief}
          onClick={() => dialog.current?.showModal()}
        >
          Show the solution
        </button>
      </div>
      <p class="q-notes">
        Select <em>Hint</em> for a nudge, and again for more. Your result lists the help you used.
        Live status counts as a hint.
      </p>
      <Dialog dialogRef={dialog} title="Show the solution?" titleId="q-solution-title">
        <p>
          You’ll see the cause and the commands that fix it. You can still finish the incident, and
          your result will say that you used the solution.
        </p>
        <div class="q-row">
          <button type="button" value="close">
            Keep investigating
          </button>
          <button type="button" class="q-primary" onClick={showSolution}>
            Show it
          </button>
        </div>
      </Dialog>
    </section>
  );
}
