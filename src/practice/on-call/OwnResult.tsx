import { useEffect, useState } from 'preact/hooks';
import { URL_LENGTH_MAX } from '../../../labs/host/protocol/compressed-text.ts';
import { linkTo } from '../../link-to.ts';
import NextStep, { NextStepCard } from '../../progress/next-step/NextStep.tsx';
import { pathOfAssignment } from '../../progress/practice/check-link.ts';
import { listCheckTexts } from '../../progress/practice/own-texts.ts';
import CheckResult from './CheckResult.tsx';
import LinkField from './LinkField.tsx';
import { formatResultLink } from './result-link.ts';
import { changeRun, checkOf, isFixed, type Run } from '../../progress/practice/on-call-run.ts';

/** The reader's result, with the means to pass it on. */
export default function OwnResult({ run }: { run: Run }) {
  const [url, setUrl] = useState('');
  useEffect(() => {
    let isLatest = true;
    void formatResultLink(run).then(
      (fragment) => isLatest && setUrl(location.origin + linkTo('/on-call-check/') + fragment),
    );
    return () => void (isLatest = false);
  }, [run.name]);
  const open = run.outcomes.find((outcome) => !isFixed(outcome));
  return (
    <>
      <CheckResult run={run} isOwn>
        <div class="q-prose print:hidden">
          <label class="q-field">
            Your name (optional)
            <input
              type="text"
              autocomplete="name"
              maxLength={80}
              value={run.name}
              onInput={({ currentTarget }) =>
                changeRun(run, { name: currentTarget.value }, Date.now())
              }
            />
          </label>
          <LinkField
            label="Link to this result, with your commands"
            url={url}
            texts={listCheckTexts(run)}
          >
            <button type="button" class="button" onClick={() => print()}>
              Print or save as PDF
            </button>
          </LinkField>
          {url.length > URL_LENGTH_MAX && (
            <p>Some chat and mail apps cut a link this long, so send a PDF instead.</p>
          )}
        </div>
      </CheckResult>
      {open ? (
        <NextStepCard
          path={pathOfAssignment(checkOf(run), open)}
          title={`Finish: ${open.title}`}
          reason="The Hint button works now, and your result won’t change."
        />
      ) : (
        <NextStep after={{ kind: 'incident', id: '' }} />
      )}
    </>
  );
}
