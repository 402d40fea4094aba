// Adds the page's file name to a syntax error, such as an unclosed tag or brace. Astro's Markdown
// processor gives only the line.
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/** @returns {import('astro').AstroIntegration} */
export function pageFaults() {
  return {
    name: 'quorate:page-faults',
    hooks: {
      'astro:config:setup': ({ config }) => {
        const { processor } = config.markdown;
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

/** Wraps the processor, so that a syntax error gives its file and line. */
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
