import type { ComponentChildren } from 'preact';
import Text from '../widgets/Text.tsx';
import { isMarkdownIncident } from '../../progress/practice/check-link.ts';
import { COMMANDS_MAX } from '../../progress/practice/record-outcome.ts';
import {
  countFixed,
  formatClock,
  formatDay,
  formatFix,
  formatTime,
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

export default function CheckResult({ children, isOwn = false, run }: Props) {
  const { elapsedMs, name, outcomes, startedMs } = run;
  const helped = outcomes.filter((outcome) => describeHelp(outcome) && isFixed(outcome)).length;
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
        A command’s time counts from the opening of its ticket. Downtime counts only outages that
        the participant caused, in simulated seconds. After a rewind, the highest downtime and
        number of failed fix checks are shown.
      </p>
    </>
  );
}

function describeHelp({ hadHelp, wasRefused }: Outcome): string | undefined {
  if (hadHelp) return 'Opened this attempt outside the check, and viewed hints or the solution';
  return wasRefused && 'Had a fix refused, with a hint about what to do instead';
}

function describeUnfixed({ cause, isLeftDown }: Outcome): string {
  if (cause === undefined) return 'Not opened';
  return isLeftDown ? 'Not fixed, and the shop was left down' : 'Not fixed';
}

function listFacts(outcome: Outcome, isOwn: boolean): Record<string, string> {
  const { attempt, cause, downtime, failedChecks, id, wasSeen } = outcome;
  const help = describeHelp(outcome);
  const isMeasured = cause !== undefined && !isMarkdownIncident(id);
  return {
    Result: formatFix(outcome) ?? describeUnfixed(outcome),
    ...(help && { Help: help }),
    ...(wasSeen && { Practice: 'Had resolved this cause before' }),
    ...(isMeasured && (isFixed(outcome) || !isOwn) && { Cause: cause }),
    ...(isMeasured && {
      'Downtime caused': `${downtime.customers} s for customers, ${downtime.api} s for the API`,
      'Failed fix checks': String(failedChecks),
    }),
    Attempt: `\`${id}.${attempt}\``,
  };
}

function IncidentOutcome({ isOwn, outcome }: { outcome: Outcome; isOwn: boolean }) {
  const { commands, openedAtMs = 0, title } = outcome;
  return (
    <section
      class="q-outcome"
      data-fixed={isFixed(outcome) || undefined}
      data-helped={outcome.hadHelp ?? outcome.wasRefused}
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
                {formatClock(Math.max(0, elapsedMs - openedAtMs))} {host}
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
