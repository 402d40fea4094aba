import type { FileBrowser } from './file-browser.ts';
import { fileName } from './paths.ts';
import { download } from '../../ui/download.ts';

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
      <button type="button" onClick={() => void downloadOpenFile(browser)}>
        Download
      </button>
    </>
  );
}

async function downloadOpenFile(browser: FileBrowser): Promise<void> {
  const name = fileName(browser.location.value.path);
  const text = await browser.export();
  if (text === undefined) return;
  // With a text type, browsers append ".txt" to a name such as "config".
  download(new File([text], name, { type: 'application/octet-stream' }));
}
