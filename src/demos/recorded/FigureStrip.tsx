import type { PanelFrame } from '../../../labs/host/protocol/figure.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import Strips from '../../ui/strips/Strips.tsx';

interface Props {
  panel: PanelFrame;
  /** The moment that the reader is looking back at. */
  atUs?: number | undefined;
  onSeek?: (atUs: number | undefined) => void;
}

export default function FigureStrip({ atUs, onSeek, panel }: Props) {
  const { strip } = panel;
  if (!strip) return null;
  return (
    <div class="q-demo-strips">
      <Strips
        strips={[{ name: 'kubectl', changes: strip.changes }]}
        marks={strip.marks}
        period={{ fromUs: strip.fromUs, untilUs: panel.atUs }}
        atUs={atUs}
        onSeek={onSeek}
        formatTime={(us) => formatSeconds(us - strip.fromUs)}
      />
    </div>
  );
}
