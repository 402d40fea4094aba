import { useSignal } from '@preact/signals';
import { linkTo } from '../../link-to.ts';
import { linkToLab } from './lab-urls.ts';
import LinkProblem, { type LinkProblemProps } from './LinkProblem.tsx';
import { listSavedFiles, removeSavedLab, type SavedFile } from './saved-files.ts';

/** What the page shows instead of a lab: any problem, and the labs saved in this browser. */
export default function NoLab(props: LinkProblemProps) {
  const files = useSignal(listSavedFiles());
  const remove = (lab: string, { title }: SavedFile): void => {
    if (!confirm(`Remove “${title}” and everything that you did in it?`)) return;
    removeSavedLab(lab);
    files.value = listSavedFiles();
  };
  return (
    <>
      <LinkProblem {...props} />
      <p>
        A lab can be a Markdown file, and a link to this page can carry the whole file.{' '}
        <a href={linkTo('/create/')}>Create a lab</a> from one of your runbooks or outages.
      </p>
      {files.value.length > 0 && <h2>Saved in this browser</h2>}
      {files.value.map(([lab, file]) => (
        <p key={lab} class="q-md-actions">
          <span>
            {file.title} <small>{new Date(file.usedAt).toLocaleString()}</small>
          </span>
          <button
            type="button"
            aria-label={`Open ${file.title}`}
            onClick={async () => location.assign(await linkToLab(file))}
          >
            Open
          </button>
          <button
            type="button"
            aria-label={`Remove ${file.title}`}
            onClick={() => remove(lab, file)}
          >
            Remove
          </button>
        </p>
      ))}
    </>
  );
}
