import type { DirectoryEntry } from '../../../labs/host/protocol/files.ts';
import type { FileBrowser } from './file-browser.ts';
import { resolve } from './paths.ts';
import { nextIndex } from '../../ui/roving.ts';

interface Props {
  browser: FileBrowser;
  entries: readonly DirectoryEntry[];
  total: number;
}

const FOLDER = 'M1.5 3.5h4.5l1.5 2h7v8h-13z';
const FILE = 'M3.5 1.5h6l3 3v10h-9zM9.5 1.5v3h3';

export default function FileList({ browser, entries, total }: Props) {
  if (total === 0) return <p>This directory is empty. Create a file, or drop one here.</p>;
  return (
    <>
      <ul class="q-file-list" aria-label="Directory contents" onKeyDown={moveFocus}>
        {entries.map(({ name, isDirectory }) => (
          <li key={name}>
            <button
              type="button"
              onClick={() => void browser.open(resolve(browser.location.value, name))}
            >
              <svg viewBox="0 0 16 16" class={isDirectory ? 'is-directory' : ''} aria-hidden="true">
                <path d={isDirectory ? FOLDER : FILE} />
              </svg>
              {isDirectory ? `${name}/` : name}
            </button>
          </li>
        ))}
      </ul>
      {total > entries.length && (
        <p>
          Showing {entries.length} of {total} entries. Run <code>ls</code> to see them all.
        </p>
      )}
    </>
  );
}

function moveFocus(event: KeyboardEvent): void {
  const buttons = [...(event.currentTarget as Element).querySelectorAll('button')];
  const next = nextIndex(
    event.key,
    buttons.indexOf(event.target as HTMLButtonElement),
    buttons.length,
  );
  if (next === undefined) return;
  event.preventDefault();
  buttons[next]?.focus();
}
