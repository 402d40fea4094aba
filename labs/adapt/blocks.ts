/* Lists a runbook's code blocks as the reader will see them, each with the text above it. */
import { readBody } from '../markdown/body.ts';
import { readCodeBlock } from '../markdown/code-blocks.ts';
import { listCode } from '../markdown/containers.ts';
import type { CodeElement } from '../markdown/elements.ts';
import type { Frontmatter } from '../markdown/frontmatter.ts';
import { collectMistakes } from '../markdown/mistakes.ts';
import { AppliedSettings, type BlockContents, type Fence } from '../markdown/settings/apply.ts';
import type { RunbookSettings } from '../markdown/settings/index.ts';
import type { Manifest } from './files.ts';
import { findPlaceholders } from './placeholders.ts';

export interface Block extends CodeElement {
  readonly tab: ReturnType<typeof listCode>[number]['tab'];
  /** Undefined if it can't hold the reader's commands, as with a check, a hint or a file. */
  readonly fence: Fence | undefined;
  readonly file: { readonly path: string; readonly text: string } | undefined;
  readonly isSolution: boolean;
  readonly prose: string;
  /** Nearest first, each starting with `#`. */
  readonly headings: readonly string[];
  readonly headingLine: number;
}

const NO_SETTINGS: RunbookSettings = { values: [], prompts: [], commands: [] };
const PROSE_LENGTH_MAX = 400;

/** Learns how the reader understands a fence, without parsing output as if it were commands. */
class FenceRecorder extends AppliedSettings {
  fence: Fence | undefined;

  override readBlock(element: CodeElement, fence: Fence): BlockContents {
    if (fence.isCheck) return super.readBlock(element, fence);
    this.fence = fence;
    return { blocks: [], manualSteps: [], outputLines: [] };
  }
}

export function listBlocks(file: readonly string[], frontmatter: Frontmatter): Block[] {
  const { lineCount, topology } = frontmatter;
  const { elements, lines } = collectMistakes((mistakes) =>
    readBody(file, { ...frontmatter, settings: NO_SETTINGS }, mistakes),
  );
  const code = listCode(file.slice(lineCount), lineCount + 1);
  const tabs = new Map(code.map(({ line, tab }) => [line, tab]));
  const blocks: Block[] = [];
  let headings: { depth: number; text: string; line: number }[] = [];
  let hintEnd = 0;
  for (const element of elements) {
    if (element.kind === 'hint') hintEnd = element.endLine;
    if (element.kind === 'heading') {
      headings = [element, ...headings.filter(({ depth }) => depth < element.depth)];
    }
    if (element.kind !== 'code') continue;
    const recorder = new FenceRecorder(NO_SETTINGS, [], topology);
    const read = readCodeBlock(element, topology, recorder);
    const headingLine = headings[0]?.line ?? 0;
    const above = lines.slice(Math.max(headingLine, blocks.at(-1)?.endLine ?? 0), element.line - 1);
    blocks.push({
      ...element,
      tab: tabs.get(element.line),
      fence: element.line > hintEnd ? recorder.fence : undefined,
      file: read.kind === 'file' ? read : undefined,
      isSolution: read.kind === 'solution',
      prose: above.join('\n').trim().slice(-PROSE_LENGTH_MAX),
      headings: headings.map(({ text }) => `# ${text}`),
      headingLine,
    });
  }
  return blocks;
}

export function listChecks(blocks: readonly Block[]): string[] {
  return blocks.flatMap(({ code, info }) => (/\scheck\b/.test(info) ? `${info}\n${code}` : []));
}

/** Fills in the commands' values, and leaves out a manifest that needs others. */
export function listManifests(
  blocks: readonly Block[],
  values: ReadonlyMap<string, string>,
): Manifest[] {
  return blocks.flatMap(({ code, file, line, prose }, at) => {
    const isWhole = [/^apiVersion:/m, /^kind:/m, /^metadata:|kubeadm\.k8s/m].every((key) =>
      key.test(code),
    );
    if (file || !isWhole || /<<|^\s*\.\.\.|^(?:\$|kubectl) /m.test(code)) return [];
    const placeholders = findPlaceholders(code.replaceAll(/(?:^|\s)#.*/g, '')).filter(
      (one) => one.startsWith('<') || values.has(one),
    );
    // Anything else would need YAML's quoting.
    if (placeholders.some((one) => !/^\w[\w./:-]*$/.test(values.get(one) ?? ''))) return [];
    const filled = placeholders.reduce((text, one) => text.replaceAll(one, values.get(one)!), code);
    return { line, code: filled, prose, nextBlockLine: blocks[at + 1]?.line };
  });
}
