import type { ComponentChildren } from 'preact';
import Text from '../widgets/Text.tsx';
import { COMMANDS_MAX } from '../../progress/practice/record-outcome.ts';
import {
  countFixed,
  formatClock,
  formatDay,
  isFixed,
  LIMIT_MINUTES,
  LIMIT_MS,
} from '../../progress/practice/on-call-run.ts';
import type { Outcome, Run } from '../../progress/practice/on-call-run.ts';

interface Props {
  run: Run;
  /** The participant can still finish an open incident, so its cause is left out for them. */
  isOwn?: boolean;
  children?: ComponentChildren;
}

const formatTime = (ms: number): string => `${formatClock(ms).replace(/:0?/, ' min ')} s`;

export default function CheckResult({ children, isOwn = false, run }: Props) {
  const { elapsedMs, name, outcomes, startedMs } = run;
  const helped = outcomes.filter((outcome) => outcome.hadHelp && isFixed(outcome)).length;
  return (
    <>
      <h2>
        {name.trim() && `${name}: `}
        {countFixed(run)} of {outcomes.length} incidents fixed
        {helped > 0 && ` (${helped} of them with help)`}
      </h2>
      <p>
        Taken on {formatDay(startedMs)}.{' '}
        {elapsedMs < LIMIT_MS
          ? `Ended after ${formatTime(elapsedMs)}.`
          : `Time ran out after ${LIMIT_MINUTES} minutes.`}{' '}
        <strong>Self-reported:</strong> this result comes from the participant’s browser, and
        nothing verifies it.
      </p>
      {children}
      {outcomes.map((outcome) => (
        <IncidentOutcome key={outcome.id} outcome={outcome} isOwn={isOwn} />
      ))}
      <p class="q-aside">
        A command’s time counts from the start of the check. Downtime counts only outages that the
        participant caused, in simulated seconds. After a rewind, the highest downtime and number of
        failed fix checks are shown.
      </p>
    </>
  );
}

function describeResult({ cause, fixedAtMs, isLeftDown, openedAtMs = 0 }: Outcome): string {
  if (fixedAtMs !== undefined)
    return `Fixed ${formatTime(fixedAtMs - openedAtMs)} after opening the ticket`;
  if (cause === undefined) return 'Not opened';
  return isLeftDown ? 'Not fixed, and the shop was left down' : 'Not fixed';
}

function listFacts(outcome: Outcome, isOwn: boolean): Record<string, string> {
  const { attempt, cause, downtime, failedChecks, hadHelp, id, wasSeen } = outcome;
  return {
    Result: describeResult(outcome),
    ...(hadHelp && {
      Help: 'Opened this attempt outside the check, and viewed hints or the solution',
    }),
    ...(wasSeen && { Practice: 'Had resolved this cause before' }),
    ...(cause && (isFixed(outcome) || !isOwn) && { Cause: cause }),
    ...(cause && {
      'Downtime caused': `${downtime.customers} s for customers, ${downtime.api} s for the API`,
      'Failed fix checks': String(failedChecks),
    }),
    Attempt: `\`${id}.${attempt}\``,
  };
}

function IncidentOutcome({ isOwn, outcome }: { outcome: Outcome; isOwn: boolean }) {
  const { commands, title } = outcome;
  return (
    <section
      class="q-outcome"
      data-fixed={isFixed(outcome) || undefined}
      data-helped={outcome.hadHelp}
    >
      <h3>{title}</h3>
      <dl>
        {Object.entries(listFacts(outcome, isOwn)).map(([term, text]) => (
          <div key={term}>
            <dt>{term}</dt>
            <dd>
              <Text text={text} />
            </dd>
          </div>
        ))}
      </dl>
      {commands.length > 0 && (
        <ol aria-label="Commands">
          {commands.map(({ elapsedMs, exitCode, host, isUndone, text }, at) => (
            <li key={at}>
              <small>
                {formatClock(elapsedMs)} {host}
              </small>{' '}
              <kbd>{text}</kbd>
              {exitCode !== 0 && <small> (exit code {exitCode})</small>}
              {isUndone && <small> (undone)</small>}
            </li>
          ))}
        </ol>
      )}
      {commands.length === COMMANDS_MAX && (
        <p>Only the first {COMMANDS_MAX} commands are listed.</p>
      )}
    </section>
  );
}
