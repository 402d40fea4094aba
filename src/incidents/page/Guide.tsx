import { startNewAttempt } from '../attempt-url.ts';
import type { IncidentPlay } from '../incident-play.ts';
import { pageUrl } from '../../ui/embedding.ts';
import type { WorkspaceProps } from '../../lab/workspace/Workspace.tsx';
import { pageCheck } from '../../progress/practice/page-run.ts';
import CopyButton from '../../ui/CopyButton.tsx';
import Debrief from './Debrief.tsx';
import Hints from './Hints.tsx';

export type GuideProps = Pick<WorkspaceProps, 'session'> & { play: IncidentPlay };

/** The text column shows the hints separately. */
type Props = GuideProps & { hasHints?: boolean };

/** What follows the ticket: hints until the cause is known, then the debrief. */
export default function Guide({ session, play, hasHints = true }: Props) {
  const { id, causeCount } = play.incident;
  const brief = play.brief.value;
  return (
    <div class="q-lab q-guide not-content">
      {play.isAnswered.value && brief ? (
        <Debrief session={session} play={play} brief={brief} />
      ) : (
        hasHints && <Hints session={session} play={play} />
      )}
      {pageCheck.value === undefined && (
        <section class="q-attempt print:hidden" aria-label="Attempt">
          <p>
            This attempt’s code is <code>{play.attempt}</code>. Everyone who opens its link gets the
            same cause, in a cluster of their own.
          </p>
          <div class="q-row">
            <CopyButton label="Copy link to this attempt" text={() => pageUrl()} />
            <button type="button" onClick={() => startNewAttempt(id, causeCount)}>
              New attempt
            </button>
          </div>
        </section>
      )}
    </div>
  );
}
