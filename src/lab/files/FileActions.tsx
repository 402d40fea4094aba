import type { FileBrowser } from './file-browser.ts';
import { fileName } from './paths.ts';

/**
 * The delay before revoking a download's URL, because Safari reads the blob well after the click.
 */
const REVOKE_MS = 60_000;

export default function FileActions({ browser }: { browser: FileBrowser }) {
  const isModified = browser.draft !== undefined;
  return (
    <>
      {browser.text !== undefined && (
        <button
          type="button"
          class={isModified ? 'q-primary' : ''}
          aria-disabled={!isModified}
          onClick={() => void browser.save()}
        >
          Save
        </button>
      )}
      <button type="button" onClick={() => void download(browser)}>
        Download
      </button>
    </>
  );
}

async function download(browser: FileBrowser): Promise<void> {
  const link = document.createElement('a');
  link.download = fileName(browser.location.value.path);
  const text = await browser.export();
  if (text === undefined) return;
  // With a text type, browsers append ".txt" to a name such as "config".
  link.href = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }));
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), REVOKE_MS);
}
