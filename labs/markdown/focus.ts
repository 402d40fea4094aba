/* Reads a step's focus from the fence of its check, as in `sh check focus=etcd,kube-apiserver`. */
import { checkFocus, type Focus } from '../lessons/kit/definition/focus.ts';
import { readAttribute } from './code-blocks.ts';
import type { CodeElement } from './elements.ts';
import type { Frontmatter } from './frontmatter.ts';
import { LabFileError, type Warning } from './markdown-lab.ts';

interface Context {
  readonly frontmatter: Frontmatter;
  readonly isCheck: boolean;
  /** What an earlier check of the same step declared. */
  readonly earlier: Focus | undefined;
}

/**
 * A fence may have words for other tools, so `focus` is left alone if it has line numbers, or if
 * it's on another kind of block and isn't a valid focus.
 */
export function readFocus(
  element: CodeElement,
  context: Context,
): { focus?: Focus; warning?: Warning } {
  const { line } = element;
  const value = readAttribute(element, 'focus');
  if (value === undefined || /^\W*\d/.test(value)) return {};
  const names = value.split(',').map((name) => name.trim());
  const mistakes = names.includes('')
    ? ['Separate the names with commas and no spaces, as in `focus=etcd,kube-apiserver`.']
    : checkFocus(names);
  const message = explainIgnored(context);
  if (message)
    return context.isCheck || mistakes.length === 0 ? { warning: { line, message } } : {};
  if (mistakes.length > 0) throw new LabFileError(line, mistakes.join(' '));
  if (context.earlier && context.earlier.join() !== names.join()) {
    throw new LabFileError(line, 'This step already has a focus. Keep only one.');
  }
  return { focus: names as Focus };
}

function explainIgnored({ frontmatter, isCheck }: Context): string | undefined {
  const { isIncident, topology } = frontmatter;
  if (isIncident) return '`focus` is ignored in an incident, where it could give the cause away.';
  if (topology?.profile === 'etcd') return '`focus` is ignored in a lab that has only etcd.';
  return isCheck ? undefined : '`focus` is ignored here. Move it to the step’s ```sh check block.';
}
