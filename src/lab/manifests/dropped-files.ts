/** One of the reader's files, with its path inside the folder that they chose. */
export interface ChosenFile {
  readonly path: string;
  readonly file: File;
}

/** Limits the directory entries read, in case someone drops their home directory. */
export const ENTRIES_READ_MAX = 5_000;

export function isIgnored(name: string): boolean {
  return name.startsWith('.') || name === 'node_modules';
}

export function fromPicker(files: Iterable<File>): ChosenFile[] {
  return [...files].map((file) => ({ path: file.webkitRelativePath || file.name, file }));
}

/**
 * Lists the files of a drop, including those in folders. Call it during the drop event, after
 * which the browser empties the transfer. Rejects if a folder is too large or can't be read.
 */
export async function fromDrop(transfer: DataTransfer): Promise<ChosenFile[]> {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!entries.some(({ isDirectory }) => isDirectory)) return fromPicker(transfer.files);
  const chosen: ChosenFile[] = [];
  for (const entry of entries) {
    if (entries.length > ENTRIES_READ_MAX) throw new RangeError('Too many files');
    if (entry.isDirectory) {
      const children = await readDirectory(entry as FileSystemDirectoryEntry);
      entries.push(...children.filter(({ name }) => !isIgnored(name)));
    } else {
      const file = await new Promise<File>((...done) =>
        (entry as FileSystemFileEntry).file(...done),
      );
      chosen.push({ path: entry.fullPath.slice(1), file });
    }
  }
  return chosen;
}

async function readDirectory(directory: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = directory.createReader();
  const entries: FileSystemEntry[] = [];
  // Browsers return a directory in batches.
  while (entries.length <= ENTRIES_READ_MAX) {
    const batch = await new Promise<FileSystemEntry[]>((...done) => reader.readEntries(...done));
    if (batch.length === 0) break;
    entries.push(...batch);
  }
  return entries;
}
