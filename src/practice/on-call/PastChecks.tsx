import { linkTo } from '../../link-to.ts';
import { pathOfCheck } from '../../progress/practice/check-link.ts';
import { checkOf, countFixed, formatDay, readRuns } from '../../progress/practice/on-call-run.ts';

export default function PastChecks() {
  const runs = readRuns(Date.now());
  if (runs.length === 0) return null;
  return (
    <ul class="q-checkpoint-scores" aria-label="Your on-call checks">
      {runs.map((run) => (
        <li key={run.startedMs}>
          <a href={linkTo(pathOfCheck(checkOf(run)))}>On-call check, {formatDay(run.startedMs)}</a>
          <span>
            {run.isEnded ? `${countFixed(run)} of ${run.outcomes.length} fixed` : 'Running'}
          </span>
        </li>
      ))}
    </ul>
  );
}
