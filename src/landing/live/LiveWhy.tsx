import { describeCluster } from '../../lab/narration/model/index.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { WHOLE_CLUSTER } from '../../lab/session/why-state.ts';
import WhyButton from '../../lab/why/WhyButton.tsx';

/** *Why?* once there's a fault or a selection. The reader runs no commands here. */
export default function LiveWhy({ session }: { session: LabSession }) {
  const scene = session.scene.value;
  const selection = session.why.selection.value;
  if (!scene || (!selection && describeCluster({ scene })?.isIdle)) return null;
  return <WhyButton session={session} topic={selection ?? WHOLE_CLUSTER} />;
}
