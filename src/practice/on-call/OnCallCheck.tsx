import { useEffect, useState } from 'preact/hooks';
import { linkTo } from '../../link-to.ts';
import type { Course } from '../../progress/course.ts';
import { useProgress, useScreenFocus } from '../../progress/hooks.ts';
import { formatCheck, parseCheck, type Assignment } from '../../progress/practice/check-link.ts';
import CheckMaker from './CheckMaker.tsx';
import CheckResult from './CheckResult.tsx';
import OwnResult from './OwnResult.tsx';
import { parseResultLink, RESULT_PREFIX } from './result-link.ts';
import { checkOf, maybeSaveClock, readRuns } from '../../progress/practice/on-call-run.ts';
import { Briefing, Tickets } from './Tickets.tsx';
import { useLoaded } from '../../ui/use-loaded.ts';

/** The URL decides: someone's result, a check to take, or the form that makes one. */
export default function OnCallCheck({ course: built }: { course: Course }) {
  const course = { ...built, incidents: [...(built.markdownIncidents ?? []), ...built.incidents] };
  const [fragment, setFragment] = useState(location.hash);
  useEffect(() => {
    addEventListener('hashchange', () => {
      if (location.hash.startsWith(RESULT_PREFIX)) setFragment(location.hash);
    });
  }, []);
  if (fragment.startsWith(RESULT_PREFIX)) return <SentResult key={fragment} fragment={fragment} />;
  const attempts = new URLSearchParams(location.search).get('attempts');
  if (attempts === null) return <CheckMaker course={course} />;
  // An imported run may name a team's incident that this site doesn't have.
  const stored = readRuns(Date.now()).find((run) => checkOf(run) === attempts);
  const assignments = stored?.outcomes ?? parseCheck(attempts, course.incidents);
  if (typeof assignments === 'string') return <BadLink problem={assignments} />;
  return <Check course={course} assignments={assignments} />;
}

function Check({ assignments, course }: { assignments: readonly Assignment[]; course: Course }) {
  const [, setTick] = useState(0);
  useProgress();
  // There's more than one only after an import.
  const runs = readRuns(Date.now()).filter((one) => checkOf(one) === formatCheck(assignments));
  const [run, ...imported] = runs;
  useEffect(() => {
    maybeSaveClock(Date.now());
    if (run === undefined || run.isEnded) return undefined;
    const timer = setTimeout(() => setTick((tick) => tick + 1), 1_000);
    return () => clearTimeout(timer);
  });
  return (
    <div class="q-screen-top q-prose" ref={useScreenFocus(run?.isEnded)} tabIndex={-1}>
      {!run && <Briefing course={course} assignments={assignments} />}
      {run && (run.isEnded ? <OwnResult run={run} /> : <Tickets run={run} />)}
      {run?.isEnded && imported.map((one) => <CheckResult key={one.startedMs} run={one} />)}
    </div>
  );
}

function SentResult({ fragment }: { fragment: string }) {
  const loaded = useLoaded('The result', async () => ({ run: await parseResultLink(fragment) }));
  if (typeof loaded !== 'object') return null;
  if (typeof loaded.run === 'string') return <BadLink problem={loaded.run} />;
  return (
    <div class="q-prose">
      <CheckResult run={loaded.run}>
        <p class="print:hidden">
          <button type="button" class="button" onClick={() => print()}>
            Print or save as PDF
          </button>
        </p>
      </CheckResult>
    </div>
  );
}

function BadLink({ problem }: { problem: string }) {
  return (
    <div class="q-failure" role="alert">
      <p>
        <strong>{problem}</strong> Ask the sender for the whole link, or{' '}
        <a href={linkTo('/on-call-check/')}>make a new check</a>.
      </p>
    </div>
  );
}
