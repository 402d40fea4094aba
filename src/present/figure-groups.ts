/* Decides which of a section's text is shown with which figure. It needs no DOM. */

/** A `wide` block, such as a table or a listing, needs the whole window. */
export type BlockKind = 'prose' | 'figure' | 'wide';

/** Without a figure, it has only text `before`. */
export interface Group<Block> {
  readonly before: Block[];
  readonly figure?: Block;
  readonly after: Block[];
}

/**
 * Prose stays with the figure that it leads up to, or else the one that it follows. The paragraph
 * before a figure or a wide block introduces it, unless it's all that explains the figure above.
 */
export function groupBlocks<Block>(
  blocks: readonly Block[],
  kindOf: (block: Block) => BlockKind,
): Group<Block>[] {
  const groups: Group<Block>[] = [];
  for (const block of blocks) {
    const kind = kindOf(block);
    const last = groups.at(-1);
    if (kind === 'figure') groups.push({ before: takeLead(last), figure: block, after: [] });
    else if (last && last.figure === undefined) last.before.push(block);
    else if (last && kind === 'prose') last.after.push(block);
    else groups.push({ before: [...takeLead(last), block], after: [] });
  }
  return groups.filter(({ before, figure }) => figure !== undefined || before.length > 0);

  function takeLead(group: Group<Block> | undefined): Block[] {
    if (group === undefined) return [];
    const { after, before, figure } = group;
    if (figure !== undefined) return after.length > 1 ? after.splice(-1) : [];
    return before.splice(before.findLastIndex((one) => kindOf(one) === 'wide') + 1);
  }
}
