/**
 * The index that an arrow key, Home or End moves to in a list of buttons. Arrow keys wrap around,
 * as in the WAI-ARIA patterns for tabs, menus and toolbars. Returns undefined for other keys.
 */
export function nextIndex(key: string, current: number, count: number): number | undefined {
  if (count === 0) return undefined;
  switch (key) {
    case 'ArrowRight':
    case 'ArrowDown':
      return (current + 1) % count;
    case 'ArrowLeft':
    case 'ArrowUp':
      return (current - 1 + count) % count;
    case 'Home':
      return 0;
    case 'End':
      return count - 1;
    default:
      return undefined;
  }
}
