import { iconPath } from '../icons.ts';
import type { Box, Tile } from '../shapes/shapes.ts';

const GRID = 24;

/** A box's icon on a colored tile. A card's has no tile, so that its contents stand out. */
export default function TileShape({ tile, kind }: { tile: Tile; kind: Box['kind'] }) {
  const { icon, width, x, y } = tile;
  const size = kind === 'card' ? width : Math.round(width * 0.68);
  const inset = (width - size) / 2;
  const radius = kind === 'pod' ? width / 2 : kind === 'object' ? 2 : width / 4;
  return (
    <>
      {kind !== 'card' && (
        <rect class="q-tile" x={x} y={y} width={width} height={width} rx={radius} />
      )}
      <path
        class="q-tile-icon"
        d={iconPath(icon)}
        transform={`translate(${x + inset} ${y + inset}) scale(${(size / GRID).toFixed(3)})`}
      />
    </>
  );
}
