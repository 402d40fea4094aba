import { useEffect, useRef } from 'preact/hooks';
import type { LabSession } from '../../session/lab-session.ts';
import { prefersReducedMotion } from '../../../ui/motion.ts';
import type { Layout } from '../../../diagram/ring/layout.ts';
import { MessageLayer } from './message-layer.ts';

interface Props {
  session: LabSession;
  layout: Layout;
}

/** The animated messages. Preact renders an empty group, which `MessageLayer` fills directly. */
export default function Messages({ session, layout }: Props) {
  const group = useRef<SVGGElement>(null);
  const layer = useRef<MessageLayer>();
  const isMotionReduced = prefersReducedMotion.value;
  useEffect(() => {
    if (isMotionReduced || group.current === null) return undefined;
    const created = new MessageLayer(group.current, layout);
    layer.current = created;
    const show = created.show.bind(created);
    session.onTraffic.add(show);
    return () => {
      session.onTraffic.delete(show);
      created.clear();
      layer.current = undefined;
    };
  }, [session, isMotionReduced]);
  useEffect(() => {
    if (layer.current !== undefined) layer.current.layout = layout;
  }, [layout]);
  return <g ref={group} aria-hidden="true" />;
}
