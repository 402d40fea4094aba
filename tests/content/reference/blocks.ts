/* Reads the command blocks of a runbook page. */
import { readPageSource } from '../../../src/curriculum/page-files.ts';

export interface Block {
  readonly heading: string;
  /** The number of the step that the block belongs to, or 0. */
  readonly step: number;
  /** The block's title, which names the hosts to run it on. */
  readonly title: string;
  /** The etcd layout in the title's parentheses, if the block applies to only one layout. */
  readonly variant: string | undefined;
  /** What the shell runs one by one when the block is pasted. A subshell is a single command. */
  readonly commands: readonly string[];
}

const TOKENS = /^#+ (?<heading>.*)|^(?<step>\d)\. |```sh(?<meta>.*)\n(?<code>[^]*?)```/gm;
const TITLE = /title="(?<title>.*?)(?: \((?<variant>.*)\))?"/;
const COMMANDS = /^\( [^]*?^\)$|^\w+\(\) [({]$[^]*?^[)}]$|^(?:.*(?:\\|&&)\n)*.+/gm;

export function readBlocks(page: 'runbooks' | 'kubeadm-runbooks'): Block[] {
  const blocks: Block[] = [];
  let place = { heading: '', step: 0 };
  for (const { groups } of readPageSource(`reference/${page}`).matchAll(TOKENS)) {
    const { heading, step, meta = '', code = '' } = groups!;
    if (heading) place = { heading, step: 0 };
    else if (step) place = { ...place, step: Number(step) };
    else {
      const { title = '', variant } = TITLE.exec(meta)?.groups ?? {};
      const listIndent = new RegExp(`^${/^ */.exec(code)![0]}`, 'gm');
      const commands = code.replace(listIndent, '').match(COMMANDS) ?? [];
      blocks.push({ ...place, title, variant, commands });
    }
  }
  return blocks;
}

/** @throws if nothing matches, so that a renamed heading or step can't leave a test empty. */
export function selectBlocks(
  blocks: readonly Block[],
  heading: string,
  steps?: readonly number[],
): Block[] {
  const section = blocks.filter((block) => block.heading === heading);
  const missing = steps?.find((step) => !section.some((block) => block.step === step));
  if (section.length === 0) throw new Error(`there are no commands under '${heading}'`);
  if (missing !== undefined) throw new Error(`step ${missing} of '${heading}' has no commands`);
  return section.filter((block) => steps?.includes(block.step) ?? true);
}
