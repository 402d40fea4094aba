import { useSignal } from '@preact/signals';
import type { LabSession } from '../session/lab-session.ts';
import { listEmbedStarts, type EmbedStart, type EmbedStarts } from './embed-starts.ts';
import { formatIframe } from '../../ui/iframe-code.ts';
import Copied from '../../ui/Copied.tsx';
import { copyText } from '../../ui/copy-text.ts';
import { reviewLab } from './review-lab.ts';
import { useOnChange } from './use-on-change.ts';

/**
 * Copies the `<iframe>` markup that embeds this lab in another site, such as a wiki. It keeps as
 * much of the lab's state as it can, and then lets the reader choose another starting point.
 */
export default function EmbedCode({ session }: { session: LabSession }) {
  const offered = useSignal<EmbedStarts>({ starts: [], warning: '' });
  const chosen = useSignal<EmbedStart | undefined>(undefined);
  const outcome = useSignal<{ code: string; isCopied: boolean } | undefined>(undefined);
  useOnChange(session, () => void (outcome.value = undefined));
  const copy = async (start: EmbedStart): Promise<void> => {
    chosen.value = start;
    outcome.value = undefined;
    const { words } = session;
    const reviewed = await reviewLab({
      words,
      page: start.url,
      runs: start.record ? [start.record] : [],
      labelsOf: () => ({ what: 'embed code', action: 'Copy the code' }),
    });
    if (reviewed) {
      const code = formatIframe(reviewed[0]?.link ?? start.url, `Lab: ${words.title}`);
      outcome.value = { code, isCopied: await copyText(code) };
    } else {
      chosen.value = undefined;
    }
  };
  const offer = async (): Promise<void> => {
    offered.value = await listEmbedStarts(session);
    await copy(offered.value.starts[0]!);
  };
  const { starts, warning } = offered.value;
  const refused = outcome.value?.isCopied === false ? outcome.value.code : undefined;
  return (
    <>
      <button type="button" onClick={() => void offer()}>
        Copy the code to embed this lab
        {!session.words.markdown && <small>Use embed=chapter to include the text.</small>}
      </button>
      {outcome.value?.isCopied && (
        <Copied text={`Copied. Paste it into the HTML of your page. ${warning}`} />
      )}
      <p role="status" hidden={refused === undefined}>
        {refused !== undefined && (
          <>
            {warning} Your browser blocked clipboard access. Copy the code from here:
            <input readOnly value={refused} aria-label="Embed code" />
          </>
        )}
      </p>
      {starts.length > 1 && (
        <fieldset class="q-embed-starts">
          <legend>The embedded lab starts from</legend>
          {starts.map((start) => (
            <label key={start.label}>
              <input
                type="radio"
                name="q-embed-start"
                checked={start === chosen.value}
                onChange={() => void copy(start)}
              />
              {start.label}
            </label>
          ))}
        </fieldset>
      )}
    </>
  );
}
