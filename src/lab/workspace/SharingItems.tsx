import MakeLabButton from '../sharing/make-lab/MakeLabButton.tsx';
import DownloadButton from '../diagram/DownloadButton.tsx';
import EmbedCode from '../sharing/EmbedCode.tsx';
import ShareLink from '../sharing/ShareLink.tsx';
import type { LabSession } from '../session/lab-session.ts';

/** The More menu's ways to take a lab elsewhere. They're loaded when the menu is first opened. */
export default function SharingItems({ session }: { session: LabSession }) {
  return (
    <>
      <ShareLink session={session} />
      <EmbedCode session={session} />
      <DownloadButton session={session} />
      <MakeLabButton session={session} />
    </>
  );
}
