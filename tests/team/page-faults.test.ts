// Uses Astro's Markdown processor directly, because Astro itself takes seconds to load.
import { satteri } from '@astrojs/markdown-satteri';
import { expect, test } from 'vitest';
import { markdownSteps } from '../../scripts/build/plugins/markdown.mjs';

test.each([
  ['<div>\n\nopen\n', 'Line 7: Expected a closing tag for `<div>`.'],
  ['Words.\n\nA <b> word\n', 'Line 9: Expected a closing tag for `<b>` before the end of'],
  ['{a\n', 'Line 7: Unexpected end of file in expression, expected a corresponding closing brace'],
])('%j in a page is reported with its file, line and cause', async (text, message) => {
  const processor = satteri();
  const config = { base: '/', root: new URL('file:///course/'), markdown: { processor } };
  const setup = markdownSteps().hooks['astro:config:setup'] as (given: object) => void;
  setup({ config });
  const renderer = await processor.createMdxRenderer?.({}, { optimize: false, sourcemap: false });
  const page = `${'\n'.repeat(6)}${text}`;
  await expect(renderer?.process(page, '/course/team/pages/us.mdx', {})).rejects.toThrow(
    `team/pages/us.mdx: ${message}`,
  );
});
