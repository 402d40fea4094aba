/* A path's markup, whether the build or the browser draws it. show-path.ts adds the progress. */
import type { ComponentChildren } from 'preact';
import { linkTo } from '../../link-to.ts';
import { sourceOf } from '../progress-source.ts';
import { describeProgress, isCheckedByHand, minutesOf, type PathItem } from './path-item.ts';

const NO_PROGRESS = sourceOf({ labs: {}, pages: {}, incidents: {} });

export function PathSummary({ items }: { items: readonly PathItem[] }) {
  const [first] = items;
  return (
    <div class="q-path-summary not-content">
      <p data-path-progress role="status">
        {describeProgress(items, NO_PROGRESS)}
      </p>
      <progress aria-label="Items done" max={items.length} value={0} />
      <p data-path-next class="print:hidden">
        Next: <a href={first!.href}>{first!.title}</a>
      </p>
    </div>
  );
}

export function PathEntry({ children, item }: { children: ComponentChildren; item: PathItem }) {
  const minutes = !item.isTimeStated && minutesOf(item);
  const kind = item.isIncident && ['Incident', item.difficulty].filter(Boolean).join(', ');
  const note = [kind, minutes && `${minutes} min`].filter(Boolean).join(' · ');
  return (
    <li class="q-path-item" data-path-item={JSON.stringify(item)}>
      {children}
      <p class="q-path-status not-content">
        {note && <span>{note}</span>}
        {isCheckedByHand(item) ? (
          <label>
            <input type="checkbox" aria-label={`Done: ${item.title}`} /> Done
          </label>
        ) : (
          <span data-path-remarks />
        )}
      </p>
    </li>
  );
}

export function PathFoot() {
  return (
    <div class="q-path-foot not-content print:hidden" data-pagefind-ignore>
      <details>
        <summary>Send your progress to your team’s lead</summary>
        <form data-path-export>
          <label>
            Your name <input name="name" autocomplete="name" maxLength={80} required />
          </label>
          <button class="button">Export progress</button>
        </form>
        <p role="status" data-path-exported />
        <p>
          The file has all of <a href={linkTo('/progress/')}>your progress</a> on this site, but
          none of your saved labs. Send it as you would any other file.
        </p>
      </details>
      <details data-path-team>
        <summary>See how your team is doing</summary>
        <p>
          Drop your colleagues’ progress files on this page, or choose them. Nothing is uploaded or
          saved, and your own progress stays as it is.
        </p>
        <label>
          Progress files <input type="file" accept=".json,application/json" multiple />
        </label>
        <div data-path-report />
      </details>
    </div>
  );
}
