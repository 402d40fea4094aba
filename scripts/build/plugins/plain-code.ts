// Expressive Code wraps every token in a span with its color, even a single space. Nearly half of
// them have the theme's default color, which they can inherit from the block instead.
import type { ExpressiveCodePlugin } from '@astrojs/starlight/expressive-code';
import type { Element, ElementContent } from '@astrojs/starlight/expressive-code/hast';

export const plainCode: ExpressiveCodePlugin = {
  name: 'Plain text without spans',
  hooks: {
    postprocessRenderedLine({ renderData, styleVariants }) {
      unwrap(renderData.lineAst, `--0:${styleVariants[0]!.theme.fg}`.toLowerCase());
    },
  },
};

function unwrap(parent: Element, plainStyle: string): void {
  parent.children = parent.children.flatMap((child): ElementContent[] => {
    if (child.type !== 'element') return [child];
    unwrap(child, plainStyle);
    const { className, style } = child.properties;
    const isPlain = className === undefined && String(style).toLowerCase() === plainStyle;
    return isPlain ? child.children : [child];
  });
}
