import { useSignal } from '@preact/signals';
import type { LabSession } from '../session/lab-session.ts';

/** The exporter is only loaded on the first click. */
export default function DownloadButton({ session }: { session: LabSession }) {
  const problem = useSignal('');
  const download = async (): Promise<void> => {
    problem.value = await import('./download-view.ts').then(
      ({ downloadView }) => downloadView(session),
      () => 'The download failed. Check your connection and reload.',
    );
  };
  return (
    <>
      <button type="button" onClick={() => void download()}>
        Download diagram as SVG
      </button>
      <p role="status" hidden={problem.value === ''}>
        {problem.value}
      </p>
    </>
  );
}
