import { useMemo, useRef } from 'preact/hooks';
import type { LabSession } from '../../session/lab-session.ts';
import ScrollCue from '../../../ui/ScrollCue.tsx';
import { useScaledSize } from '../../../ui/use-size.ts';
import Drawing from './Drawing.tsx';
import { layOutRing } from '../../../diagram/ring/layout.ts';
import { summarize } from '../../../diagram/ring/ring-state.ts';
import TextFormButton from '../TextFormButton.tsx';
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import type { TextSection } from '../../../ui/text-dialog.ts';

/** The diagram of an etcd-only lab: its members, their links and the Raft messages on them. */
export default function Ring({ session }: { session: LabSession }) {
  const frame = useRef<HTMLDivElement>(null);
  const scene = session.history.shownScene.value;
  const size = useScaledSize(frame);
  const members = (scene?.machines ?? []).flatMap(({ name, role }) =>
    role === 'etcd' ? name : [],
  );
  const layout = useMemo(
    () => (size && members.length > 0 ? layOutRing(members, size) : undefined),
    [members.join(), size],
  );
  return (
    <>
      {scene && <TextFormButton outline={() => outline(scene)} />}
      <div class="q-ring" ref={frame}>
        {scene && <p class="q-hidden">{summarize(scene)}</p>}
        {scene && layout && size && (
          <Drawing session={session} scene={scene} layout={layout} scale={size.scale} />
        )}
      </div>
      <ScrollCue frame={frame} content={layout} />
    </>
  );
}

async function outline(scene: Scene): Promise<TextSection[]> {
  return (await import('../../../diagram/ring/text-form.ts')).outlineRing(scene);
}
