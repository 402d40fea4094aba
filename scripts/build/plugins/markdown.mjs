// Adds the course's steps to Sätteri, Astro's Markdown processor, after those of Starlight.
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readPageSource } from '../../../src/curriculum/page-files.ts';
import { isShortCode } from '../../../src/ui/code-span.ts';
import { addDefinitions, parseGlossary } from './glossary-links.mjs';
import { belowPath } from './text-links.mjs';

/** Marks code that fits into any line, which site.css keeps in one piece with its punctuation. */
const shortCode = {
  name: 'quorate:short-code',
  element: {
    filter: ['code'],
    visit(node, context) {
      if (isShortCode(context.textContent(node))) context.setProperty(node, 'data-short', '');
    },
  },
};

/** @returns {import('astro').AstroIntegration} */
export function markdownSteps() {
  return {
    name: 'quorate:markdown',
    hooks: {
      'astro:config:setup': ({ config }) => {
        const { processor } = config.markdown;
        processor.options.hastPlugins.push(
          // It looks for links that don't have the base path yet.
          () => addDefinitions(() => parseGlossary(readPageSource('glossary'))),
          belowPath(config.base),
          shortCode,
        );
        const create = processor.createMdxRenderer;
        processor.createMdxRenderer = async (...options) => {
          const renderer = await create(...options);
          return {
            ...renderer,
            process: withFileAndLine(renderer.process, fileURLToPath(config.root)),
          };
        };
      },
    },
  };
}

/** Adds the page's file name to a syntax error, for which the processor gives only the line. */
function withFileAndLine(process, root) {
  return async (text, file, head) => {
    try {
      return await process(text, file, head);
    } catch (error) {
      const [, line, column, fault] = /^(\d+):(\d+): (.*)/s.exec(error.message) ?? [];
      if (line === undefined) throw error;
      const plain = fault.replace(/ \([\w-]+:[\w-]+\)$/, '').replace(` (${line}:${column})`, '');
      const told = new Error(`${relative(root, file)}: Line ${line}: ${plain}.`, { cause: error });
      throw Object.assign(told, { line: Number(line), column: Number(column) });
    }
  };
}
