import { useRef } from 'preact/hooks';
import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { useSize } from '../../ui/use-size.ts';
import { pointed } from '../names/pointing.ts';
import { drawPicture } from './draw-picture.ts';

interface Props {
  scene: Scene | undefined;
  step: StepText | undefined;
}

/** A cluster, drawn as wide as the text. */
export default function ScenePicture({ scene, step }: Props) {
  const frame = useRef<HTMLDivElement>(null);
  const width = useSize(frame)?.width;
  const picture = scene && width ? drawPicture(scene, step, width, pointed.value) : undefined;
  return (
    <div ref={frame} role={picture && 'img'} aria-label={picture?.summary}>
      {picture?.svg}
    </div>
  );
}
