import type { LabDocument } from '../../../labs/host/protocol/lab-file.ts';
import FileActions from './FileActions.tsx';

export const FROM_LINK = 'This lab came from a link and isn’t part of the course.';

/** Tells the reader that a lab's text was written by whoever made the link. */
export default function LinkNote({ lab }: { lab: LabDocument }) {
  const actions = <FileActions source={lab.source} />;
  return (
    <aside
      class="q-md-note not-content"
      aria-label={lab.isLab ? 'About this lab' : 'About this page'}
    >
      <p>
        {lab.isLab ? (
          <>
            <strong>{FROM_LINK}</strong> Check its commands before you use them outside the
            simulated cluster.
          </>
        ) : (
          <>
            <strong>This page came from a link and isn’t part of the course.</strong> Keep the link
            to come back to it.
          </>
        )}
      </p>
      {lab.file.isIncident ? (
        <details>
          <summary>Get the file, which gives the answer away</summary>
          {actions}
        </details>
      ) : (
        actions
      )}
    </aside>
  );
}
