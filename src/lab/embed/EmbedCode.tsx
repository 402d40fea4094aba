import { useSignal } from '@preact/signals';
import { pageUrl } from './embedding.ts';

/** Tall enough for the step card, the diagram and a dozen terminal lines. */
const HEIGHT_PX = 760;

/** Copies the `<iframe>` markup that embeds this lab in another site, such as a wiki. */
export default function EmbedCode({ title }: { title: string }) {
  const refused = useSignal<string | undefined>(undefined);
  const isCopied = useSignal(false);
  const copy = async (): Promise<void> => {
    const code = formatFrame(pageUrl('lab'), title);
    try {
      await navigator.clipboard.writeText(code);
      refused.value = undefined;
      isCopied.value = true;
    } catch {
      refused.value = code;
    }
  };
  return (
    <>
      <button type="button" onClick={() => void copy()}>
        Copy the code to embed this lab
        <small>Use embed=chapter to include the text.</small>
      </button>
      <p role="status" hidden={!isCopied.value && refused.value === undefined}>
        {refused.value === undefined
          ? 'Copied. Paste it into the HTML of your page.'
          : 'Your browser blocked clipboard access. Copy the code from here:'}
        {refused.value !== undefined && (
          <input readOnly value={refused.value} aria-label="Embed code" />
        )}
      </p>
    </>
  );
}

function formatFrame(address: string, title: string): string {
  const escape = (text: string): string => text.replace(/&/g, '&amp;').replace(/"/g, '&quot;');
  return (
    `<iframe src="${escape(address)}" title="${escape(`Lab: ${title}`)}" loading="lazy" ` +
    `allow="clipboard-write" style="width: 100%; height: ${HEIGHT_PX}px; border: 0"></iframe>`
  );
}
