import CodeText from '../ui/CodeText.tsx';
import type { LabTest } from './lab-test.ts';
import Message from './Message.tsx';
import type { Workbench } from './workbench.ts';

const OUTPUT_LINES_MAX = 20;

const labels = { error: '', warning: ', warning', info: ', note' };

const verdicts = {
  running: 'Testing on a separate cluster…',
  passed: 'The test passed.',
  failed: 'The test failed.',
  cancelled: 'The test was cancelled.',
  crashed: 'The test couldn’t finish.',
};

/** The test's progress, and the mistakes, warnings and notes by line. */
export default function Results({ bench }: { bench: Workbench }) {
  const problems = bench.problems.value;
  const test = bench.test.value;
  const isOutdated = test?.fileId !== bench.lab.value?.file.id;
  const isAdapted = bench.canReviseGuesses;
  const canAdapt = isAdapted ? test?.state.value === 'failed' : test?.summary?.canAdapt;
  // The text has a mistake, so it can't be tested again yet.
  const isUnreadable = bench.lab.value === undefined;
  return (
    <section class="q-create-results not-content print:hidden" aria-label="Results">
      <div role="status">
        {test && !isUnreadable && <Verdict test={test} isOutdated={isOutdated} />}
      </div>
      {test && !isUnreadable && (
        <button type="button" class="button q-create-stop" onClick={() => stop(bench, test)}>
          {test.state.value === 'running' ? 'Cancel' : 'Dismiss'}
        </button>
      )}
      {!isOutdated && canAdapt && (
        <p class="q-create-offer">
          {isAdapted ? 'Was a guess wrong?' : 'Written for another cluster?'}
          <button type="button" class="button" onClick={() => bench.startAdapt()}>
            {isAdapted ? 'Change the guesses' : 'Adapt this runbook'}
          </button>
        </p>
      )}
      {problems.length > 0 && (
        <ul aria-label="Problems">
          {problems.map(({ line, message, output, severity }) => (
            <li key={`${line} ${message}`} class={`is-${severity}`}>
              <button type="button" onClick={() => bench.goToLine(line)}>
                <strong>
                  Line {line}
                  {labels[severity]}:
                </strong>{' '}
                <Message text={message} />
              </button>
              {output?.trim() && <pre>{endOf(output)}</pre>}
            </li>
          ))}
        </ul>
      )}
      {test && !isOutdated && (
        <ul aria-label="Passed">
          {test.passedParts.value.map((part, at) => (
            <li key={at} class="is-passed">
              ✓ <CodeText text={part} />
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function Verdict({ isOutdated, test }: { test: LabTest; isOutdated: boolean }) {
  const { caveat, counts } = test.summary ?? {};
  const state = test.state.value;
  const summary = [caveat, counts].filter(Boolean).join(' ');
  return (
    <p class={`q-create-verdict is-${isOutdated ? 'outdated' : state}`}>
      <strong>{verdicts[state]}</strong> {test.crashMessage}
      {isOutdated ? 'The text has changed since, so test it again.' : summary}
    </p>
  );
}

function stop(bench: Workbench, test: LabTest): void {
  if (test.state.value === 'running') test.cancel();
  else bench.closeTest();
}

function endOf(output: string): string {
  const plain = output.replaceAll(/\u001b\[[\d;?]*[@-~]/g, '');
  return plain.trimEnd().split('\n').slice(-OUTPUT_LINES_MAX).join('\n');
}
