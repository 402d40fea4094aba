import { formatDebrief } from '../../../labs/host/protocol/debrief.ts';
import type { IncidentBrief, Link } from '../../../labs/host/protocol/incident.ts';
import { formatSeconds } from '../../../labs/host/protocol/incident-result.ts';
import { startNewAttempt } from '../attempt-url.ts';
import type { IncidentPlay } from '../incident-play.ts';
import { readResults } from '../../progress/incident-results.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { linkTo } from '../../link-to.ts';
import NextStep, { NextStepCard } from '../../progress/next-step/NextStep.tsx';
import { pathOfCheck } from '../../progress/practice/check-link.ts';
import { isHelpOff, pageCheck } from '../../progress/practice/page-run.ts';
import CodeText from '../../ui/CodeText.tsx';
import CopyButton from '../../ui/CopyButton.tsx';
import { asOwnCommands, reviewOutgoing } from '../../ui/review/review-outgoing.ts';
import DebriefStrips from './DebriefStrips.tsx';
import DebriefTimeline from './DebriefTimeline.tsx';
import type { GuideProps } from './Guide.tsx';
import Outage from './Outage.tsx';
import Paragraphs from './Paragraphs.tsx';

type Props = GuideProps & { brief: IncidentBrief };

/** Explains an incident's cause and lessons. If it isn't resolved yet, the fix is shown first. */
export default function Debrief({ session, play, brief }: Props) {
  const result = play.result.value;
  const timeNote = explainTimes(play);
  const fix = (
    <>
      <h3>Fix</h3>
      {brief.fix.map((command, at) => (
        <Command key={at} session={session} command={command} />
      ))}
    </>
  );
  return (
    <section class="q-debrief" aria-labelledby="debrief">
      <h2 id="debrief" tabIndex={-1}>
        {result ? 'Debrief' : 'Solution'}
      </h2>
      {result && <p class="q-result">{play.resultText}</p>}
      <h3>
        <CodeText text={`Cause: ${brief.causeTitle}`} />
      </h3>
      <Paragraphs text={brief.explanation} />
      <Outage play={play} brief={brief} />
      {!result && fix}
      {!result && <p>Run the fix, then click “Check my fix”.</p>}
      {brief.distraction && (
        <>
          <h3>Not the cause</h3>
          <Paragraphs text={brief.distraction} />
        </>
      )}
      <h3>Timeline</h3>
      <DebriefStrips session={session} play={play} brief={brief} />
      <DebriefTimeline timeline={play.timeline.value} pagedUs={brief.pagedUs} />
      {timeNote && <p class="q-notes">{timeNote}</p>}
      <h3>Shortest path to the evidence</h3>
      <ol class="q-evidence">
        {brief.evidence.map(({ run, note }, at) => (
          <li key={at}>
            <Command session={session} command={run} />
            <CodeText text={note} />
          </li>
        ))}
      </ol>
      {result && fix}
      <h3>Prevention</h3>
      <Paragraphs text={brief.prevention} />
      <h3>Further reading</h3>
      <ul>{[brief.chapter, brief.source].map((link) => link && <ReadingLink link={link} />)}</ul>
      <DebriefActions session={session} play={play} brief={brief} />
      {result && <Onward id={play.incident.id} />}
    </section>
  );
}

/** Why the timeline doesn't end at the time in the result. */
function explainTimes(play: IncidentPlay): string | undefined {
  if (play.timing.value) {
    return 'These times are the cluster’s, which skip ahead. Your result is in real time.';
  }
  const endUs = play.timeline.value.at(-1)?.atUs ?? 0;
  const seconds = play.secondsAt(endUs) - play.secondsAt(play.status.value?.resolvedUs ?? endUs);
  // On early generations, the result's time includes the checks and matches the timeline.
  if (seconds <= 0) return undefined;
  return `Checking your fix took ${formatSeconds(seconds)} of this, which your result leaves out.`;
}

function Onward({ id }: { id: string }) {
  const check = pageCheck.value;
  if (check === undefined) return <NextStep after={{ kind: 'incident', id }} />;
  const reason = isHelpOff.value ? 'The clock is still running.' : 'Your result is ready.';
  return (
    <NextStepCard path={pathOfCheck(check)} title="Back to the on-call check" reason={reason} />
  );
}

function Command({ session, command }: { session: LabSession; command: string }) {
  return (
    <div class="run">
      <code>{command}</code>
      <button
        type="button"
        class="print:hidden"
        aria-label={`Run ${command}`}
        onClick={() => session.runCommand(command)}
      >
        Run
      </button>
    </div>
  );
}

function ReadingLink({ link: { title, url } }: { link: Link }) {
  return (
    <li>
      <a href={linkTo(url)} rel={url.startsWith('/') ? undefined : 'external'}>
        {title}
      </a>
    </li>
  );
}

function DebriefActions({ play, brief }: Props) {
  const { id, causeCount } = play.incident;
  const resolved = new Set(readResults(id).map(({ cause }) => cause));
  const hasOtherCause = play.result.value !== undefined && resolved.size < causeCount;
  const markdown = (): string =>
    formatDebrief(
      brief,
      play.timeline.value,
      play.resultText.value,
      (path) => location.origin + linkTo(path),
    );
  const review = (): Promise<boolean> => {
    const commands = play.timeline.value.filter(({ kind }) => kind === 'command');
    const texts = asOwnCommands('Your commands', commands);
    return reviewOutgoing({ what: 'debrief', action: 'Copy the debrief', texts });
  };
  return (
    <div class="q-row q-debrief-actions print:hidden">
      <CopyButton label="Copy as Markdown" text={markdown} review={review} />
      {hasOtherCause && !isHelpOff.value && (
        <button type="button" onClick={() => startNewAttempt(id, causeCount)}>
          Same ticket, another cause
        </button>
      )}
    </div>
  );
}
