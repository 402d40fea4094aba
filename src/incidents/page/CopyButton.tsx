import { useSignal } from '@preact/signals';

const CONFIRMATION_MS = 2_500;

/** Copies text, or shows it if the browser blocks the clipboard. */
export default function CopyButton({ label, text }: { label: string; text: () => string }) {
  const isCopied = useSignal(false);
  const blocked = useSignal<string | undefined>(undefined);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text());
      blocked.value = undefined;
      isCopied.value = true;
      setTimeout(() => (isCopied.value = false), CONFIRMATION_MS);
    } catch {
      blocked.value = text();
    }
  };
  return (
    <>
      <span class="q-copy">
        <button type="button" onClick={() => void copy()}>
          {label}
        </button>
        <span role="status">{isCopied.value && 'Copied'}</span>
      </span>
      {blocked.value !== undefined && (
        <label class="q-copy-blocked">
          <span role="alert">Your browser blocked clipboard access. Copy it from here:</span>
          <textarea readOnly rows={3} value={blocked.value} />
        </label>
      )}
    </>
  );
}
