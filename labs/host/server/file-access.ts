// The lab's side of the Files pane. Reads and refused saves leave the cluster and record untouched.
import { parentPath, resolvePath, type Machine } from '../../cluster/machine/index.ts';
import {
  DROP_SIZE_MAX,
  EDIT_SIZE_MAX,
  ENTRIES_MAX,
  isBinary,
  isFilePath,
  SAVED_SIZE_MAX,
} from '../protocol/files.ts';
import type {
  FileProblem,
  FileResult,
  ReadRequest,
  SaveRequest,
  WriteFileInput,
} from '../protocol/files.ts';
import { INPUTS_KEPT, type RecordedInput } from '../protocol/protocol.ts';
import type { Session } from '../session.ts';

export function handleFileRequest(
  session: Session,
  request: ReadRequest | SaveRequest,
): FileResult {
  const machine = session.cluster.machines.get(request.machine);
  if (machine === undefined) return { kind: 'not-found' };
  if (!machine.isOn) return { kind: 'powered-off' };
  if (request.type === 'read-path') return readPath(machine, request);
  const { path, text } = request;
  const problem = checkSave(machine, request);
  if (problem !== undefined) return { kind: problem };
  const isUnchanged = (): boolean => machine.files.isFile(path) && peek(machine, path) === text;
  if (request.isManifest && isUnchanged()) return { kind: 'saved' };
  if (!hasRoom(session.record, text)) return { kind: 'record-full' };
  session.input({ type: 'write-file', machine: machine.name, path, text });
  return { kind: 'saved' };
}

/** Applies a recorded save. Like an editor, it syncs the file so that it survives a power cut. */
export function writeFile(
  machine: Machine | undefined,
  { path, text }: Pick<WriteFileInput, 'path' | 'text'>,
): void {
  if (!machine?.isOn) return;
  machine.files.makeDirectory(parentPath(path), true);
  if (machine.files.write(path, text) === undefined) machine.disk.syncNow(path);
}

function readPath(machine: Machine, { path, sizeMax }: ReadRequest): FileResult {
  const { files } = machine;
  const names = files.list(path);
  if (names !== undefined) {
    const entries = names
      .slice(0, ENTRIES_MAX)
      .map((name) => ({ name, isDirectory: files.isDirectory(resolvePath(path, name)) }))
      .sort((a, b) => Number(b.isDirectory) - Number(a.isDirectory));
    return { kind: 'directory', entries, total: names.length };
  }
  if (!files.isFile(path)) return { kind: 'not-found' };
  if (files.size(path) > sizeMax) return { kind: 'too-large' };
  const text = peek(machine, path);
  // Space reserved by fallocate has no text here. On Linux it would read as zero bytes.
  const isSparse = text.length < files.size(path);
  return isSparse || isBinary(text) ? { kind: 'binary' } : { kind: 'file', text };
}

/**
 * Reads a file without side effects. `files.read` would merge the file's chunks, which changes the
 * simulated cost of later commands.
 */
function peek(machine: Machine, path: string): string {
  return machine.disk.readFrom(path, 0);
}

function checkSave(
  machine: Machine,
  { expected, isManifest, path, text }: SaveRequest,
): FileProblem | undefined {
  const { disk, files } = machine;
  if (!isFilePath(path)) return 'invalid-path';
  if (text.length > (isManifest ? DROP_SIZE_MAX : EDIT_SIZE_MAX)) return 'too-large';
  if (isBinary(text)) return 'binary';
  const error = files.check(path, 'file');
  if (error === 'EISDIR') return 'is-directory';
  if (error === 'ENOTDIR') return 'not-directory';
  const current = error === undefined ? peek(machine, path) : null;
  if (expected !== undefined && expected !== current && text !== current) {
    return expected === null ? 'exists' : 'changed';
  }
  return disk.used - files.size(path) + text.length > disk.capacity ? 'disk-full' : undefined;
}

function hasRoom(record: readonly RecordedInput[], text: string): boolean {
  let size = text.length;
  for (const { input } of record) if (input.type === 'write-file') size += input.text.length;
  return record.length < INPUTS_KEPT && size <= SAVED_SIZE_MAX;
}
