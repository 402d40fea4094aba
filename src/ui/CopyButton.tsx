import { useSignal } from '@preact/signals';
import { copyText } from './copy-text.ts';

const CONFIRMATION_MS = 2_500;

interface Props {
  label: string;
  /**
   * Text that's also shown on the page, or a function that produces text that isn't. The button
   * shows a function's text itself if the browser blocks the clipboard.
   */
  text: string | (() => string);
  class?: string;
  /** For a text with the reader's own input: calls `reviewOutgoing`. */
  review?: () => Promise<boolean>;
}

export default function CopyButton({ class: className = 'q-copy', label, review, text }: Props) {
  const attempt = useSignal<{ text: string; isCopied: boolean } | undefined>(undefined);
  const isOnPage = typeof text === 'string';
  const copy = async (): Promise<void> => {
    const wanted = isOnPage ? text : text();
    if (review && !(await review())) return;
    const outcome = { text: wanted, isCopied: await copyText(wanted) };
    attempt.value = outcome;
    if (isOnPage || !outcome.isCopied) return;
    // There's no change of text to end this confirmation.
    setTimeout(() => {
      if (attempt.value === outcome) attempt.value = undefined;
    }, CONFIRMATION_MS);
  };
  const last = attempt.value;
  const status = isOnPage
    ? last?.text === text &&
      (last.isCopied ? 'Copied.' : 'The browser refused. Select the text and copy it.')
    : last?.isCopied && 'Copied';
  return (
    <>
      <span class={className}>
        <button type="button" onClick={() => void copy()}>
          {label}
        </button>
        <span role="status">{status}</span>
      </span>
      {!isOnPage && last?.isCopied === false && (
        <label class="q-copy-blocked">
          <span role="alert">Your browser blocked clipboard access. Copy it from here:</span>
          <textarea readOnly rows={3} value={last.text} />
        </label>
      )}
    </>
  );
}
