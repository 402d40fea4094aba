/* The drafts of /create/. Each has its own key, so that two tabs never rewrite each other's. */
import { isLabSource } from '../../labs/host/protocol/lab-file-link.ts';
import {
  readStoredJson,
  reportUnsaved,
  listKeys,
  unsavedValues,
  writeText,
} from '../storage/stored.ts';
import { DRAFTS_PREFIX } from '../document/markdown/trials.ts';

/** The number is the format's version. */
const DRAFT_PREFIX = `${DRAFTS_PREFIX}draft:`;

export interface Draft {
  readonly id: string;
  /** The file's name without its extension, or '' to name it after its title. */
  readonly name: string;
  readonly text: string;
  /** In milliseconds since 1970. Zero for a template, which isn't stored until it's edited. */
  readonly editedAt: number;
}

export function createDraft(name: string, text: string): Draft {
  return { id: createId(), name, text, editedAt: 0 };
}

/** If another tab has changed the draft, this edit becomes a new one, so that both are kept. */
export function editDraft(draft: Draft, text: string): Draft {
  const stored = readDraft(draft.id);
  const id = stored === undefined || stored.text === draft.text ? draft.id : createId();
  const edited = { ...draft, id, text, editedAt: Date.now() };
  storeDraft(edited);
  return edited;
}

export function storeDraft({ id, ...fields }: Draft): void {
  const json = JSON.stringify(fields);
  if (writeText(DRAFT_PREFIX + id, json)) return;
  unsavedValues.set(DRAFT_PREFIX + id, json);
  reportUnsaved(unsavedWork);
}

export function removeDraft(id: string): void {
  unsavedValues.delete(DRAFT_PREFIX + id);
  writeText(DRAFT_PREFIX + id, undefined);
}

/** Most recently edited first. Damaged entries are left out. */
export function listDrafts(): Draft[] {
  return listKeys()
    .filter((key) => key.startsWith(DRAFT_PREFIX))
    .flatMap((key) => readDraft(key.slice(DRAFT_PREFIX.length)) ?? [])
    .toSorted((one, other) => other.editedAt - one.editedAt);
}

/** The drafts that the browser refused to store. */
export function listUnsavedDrafts(): Draft[] {
  return listDrafts().filter(({ id }) => unsavedValues.has(DRAFT_PREFIX + id));
}

export function isDraft(value: unknown): value is Draft {
  const { id, editedAt } = Object(value) as Record<string, unknown>;
  return isLabSource(value) && typeof id === 'string' && typeof editedAt === 'number';
}

/** An approximation that also works for a text with a mistake, which the reader rejects. */
export function titleOf({ name, text }: Pick<Draft, 'name' | 'text'>): string {
  const [, title] = /^(?:title:|#) +["']?(.*[^"'\s])/m.exec(text.slice(0, 2_000)) ?? [];
  return title ?? (name || 'Untitled');
}

/** Without an extension, and safe to use in a Markdown link. */
export function fileNameOf(draft: Pick<Draft, 'name' | 'text'>): string {
  const words = (draft.name || titleOf(draft).toLowerCase()).match(/[\p{L}\p{N}_]+/gu);
  return words?.slice(0, 10).join('-') ?? 'lab';
}

export function toFile(draft: Draft): File {
  return new File([draft.text], `${fileNameOf(draft)}.md`, { type: 'text/markdown' });
}

function readDraft(id: string): Draft | undefined {
  const draft: unknown = { ...(readStoredJson(DRAFT_PREFIX + id) as object), id };
  return isDraft(draft) ? draft : undefined;
}

/** `crypto.randomUUID` is missing on a site that's served over plain HTTP. */
function createId(): string {
  return [...crypto.getRandomValues(new Uint32Array(2))].map((part) => part.toString(36)).join('');
}

const unsavedWork = {
  label: 'Download your drafts',
  advice: 'To continue a draft later, open its file on the “Create a lab” page.',
  getFiles: () => listUnsavedDrafts().map(toFile),
  getRevision: () => listUnsavedDrafts()[0]?.editedAt,
};
