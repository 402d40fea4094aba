import { useSignal } from '@preact/signals';
import type { LabSession } from '../session/lab-session.ts';
import { listEmbedStarts, type EmbedStart, type EmbedStarts } from './embed-starts.ts';
import { formatIframe } from '../../ui/iframe-code.ts';
import { copyText } from '../../ui/copy-text.ts';

/**
 * Copies the `<iframe>` markup that embeds this lab in another site, such as a wiki. It keeps as
 * much of the lab's state as it can, and then lets the reader choose another starting point.
 */
export default function EmbedCode({ session }: { session: LabSession }) {
  const offered = useSignal<EmbedStarts>({ starts: [], warning: '' });
  const chosen = useSignal<EmbedStart | undefined>(undefined);
  const refused = useSignal<string | undefined>(undefined);
  const copy = async (start: EmbedStart): Promise<void> => {
    const code = formatIframe(start.url, `Lab: ${session.words.title}`);
    refused.value = (await copyText(code)) ? undefined : code;
    chosen.value = start;
  };
  const offer = async (): Promise<void> => {
    chosen.value = undefined;
    offered.value = await listEmbedStarts(session);
    await copy(offered.value.starts[0]!);
  };
  const { starts, warning } = offered.value;
  return (
    <>
      <button type="button" onClick={() => void offer()}>
        Copy the code to embed this lab
        {!session.words.markdown && <small>Use embed=chapter to include the text.</small>}
      </button>
      <p role="status" hidden={chosen.value === undefined}>
        {warning}{' '}
        {refused.value === undefined
          ? 'Copied. Paste it into the HTML of your page.'
          : 'Your browser blocked clipboard access. Copy the code from here:'}
        {refused.value !== undefined && (
          <input readOnly value={refused.value} aria-label="Embed code" />
        )}
      </p>
      {chosen.value !== undefined && starts.length > 1 && (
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
