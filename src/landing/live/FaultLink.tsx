import { describeCluster } from '../../lab/narration/model/index.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import WhyLink from '../../lab/why/WhyLink.tsx';

/** *Why?* after the explanation's title, for the most serious fault. */
export default function FaultLink({ session }: { session: LabSession }) {
  const scene = session.scene.value;
  return <WhyLink session={session} query={scene && describeCluster({ scene })?.query} />;
}
