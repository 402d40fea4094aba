/* What a page knows about a Markdown lab. worker/lab-file-worker.ts reads the file for it. */
import type { LessonText } from '../../lessons/kit/definition/steps.ts';
import type { MarkdownLab, Warning } from '../../markdown/markdown-lab.ts';
import type { PageText } from '../../markdown/text-node.ts';

export type { MarkdownLab, Warning } from '../../markdown/markdown-lab.ts';
export type * from '../../markdown/text-node.ts';

/** A `##` section's lines in a lab's file. The last section has no end. */
export interface SectionLines {
  readonly from: number;
  readonly before?: number;
}

/** A Markdown file, as a link or the browser's storage holds it. */
export interface LabSource {
  /** The file's name without its extension, which is the title if the text has none. */
  readonly name: string;
  readonly text: string;
  /** The Kubernetes version that the file got when it was first read, in case the default moves. */
  readonly version?: string;
  /** Likewise, its cluster generation. A source with a version but no generation has the first. */
  readonly generation?: number;
}

/** `bytes` are a file as it was saved, in whatever encoding. */
export type ReadRequest = (LabSource | { readonly name: string; readonly bytes: Uint8Array }) & {
  /** The paths of the site's pages, if a path's links are to be checked. */
  readonly sitePages?: readonly string[];
};

export interface LabDocument extends PageText {
  /** Complete, and with its line endings and invisible characters corrected. */
  readonly source: Required<LabSource>;
  readonly file: MarkdownLab;
  readonly words: LessonText;
  /** False for a page of text or a path. */
  readonly isLab: boolean;
  /** If its links were checked: a path's items that need `--labs`, so that no link can carry it. */
  readonly unlinked?: readonly Warning[];
}

/** Why a file can't be read. The message has `code` in backticks. */
export interface LabFileMistake {
  readonly line: number;
  readonly message: string;
  readonly others?: readonly LabFileMistake[];
  /** The site is too old for the link, so there's nothing to fix in the file. */
  readonly needsNewerRelease?: boolean;
}

export type ReadReply = { readonly lab: LabDocument } | { readonly mistake: LabFileMistake };

/** Asks a lab's worker to test a file instead of opening it. */
export interface TestRequest {
  readonly type: 'test';
  readonly file: MarkdownLab;
}

export type TestReply =
  | { readonly type: 'test-passed'; readonly part: string }
  | { readonly type: 'test-warning'; readonly warning: Warning }
  | { readonly type: 'test-note'; readonly note: Warning }
  /** `output` is what the failing command printed. */
  | { readonly type: 'test-failed'; readonly failure: LabFileMistake & { readonly output: string } }
  | { readonly type: 'test-ended'; readonly summary: TestSummary }
  /** A download failed, or the simulator has a bug. */
  | { readonly type: 'test-crashed'; readonly message: string };

export interface TestSummary {
  /** Whether there were no errors, which decides the exit code. */
  readonly hasPassed: boolean;
  /** Sums up the errors about commands that didn't run or that failed partway, as sentences. */
  readonly caveat: string | undefined;
  /** `failed` includes the commands whose failure a later one in their line hid. */
  readonly commands: Readonly<
    Record<'total' | 'passed' | 'failed' | 'manual' | 'unreached', number>
  >;
  /** The numbers of commands and findings, as sentences. */
  readonly counts: string;
  /** Whether a problem is of a kind that the adapter has a setting for. */
  readonly canAdapt: boolean;
}
