import {
  exitStatus,
  makePipe,
  NullStream,
  wait,
  type Stream,
  type Task,
} from '../../../../cluster/kernel/index.ts';
import {
  baseName,
  machineOf,
  parentPath,
  resolvePath,
  type FileSystem,
} from '../../../../cluster/machine/index.ts';
import { readAll } from '../../../coreutils/input.ts';
import { readArchive, writeArchive, type Member } from '../../../tar/archive.ts';
import { Failure } from '../../cli/failure.ts';
import { globalFlags, make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

export const copyFlags: readonly Flag[] = [
  make.text('container', '', 'c'),
  make.bool('no-preserve'),
  make.count('retries', '0'),
];

/** A source or destination. Without `pod`, it's a local path. */
interface FileSpec {
  readonly namespace?: string | undefined;
  readonly pod?: string;
  readonly file: string;
}

/** Source: kubectl pkg/cmd/cp/cp.go */
export function* copy(session: Session): Task<number | Failure> {
  const { args } = session;
  if (args.length !== 2) return new Failure('source and destination are required');
  const [from, to] = [readSpec(args[0]!), readSpec(args[1]!)];
  if (from === undefined || to === undefined) {
    const format = '[[namespace/]pod:]file/path';
    return new Failure(`filespec must match the canonical format: ${format}`);
  }
  if (from.pod && to.pod) {
    return new Failure('one of src or dest must be a local file specification');
  }
  if (from.file === '' || to.file === '') return new Failure('filepath can not be empty');
  if (from.pod) return yield* copyFrom(session, from, to.file);
  if (to.pod) return yield* copyTo(session, from.file, to);
  return new Failure('one of src or dest must be a remote file specification');
}

function readSpec(word: string): FileSpec | undefined {
  const at = word.indexOf(':');
  if (at < 0) return { file: word };
  const [pod, namespace, ...more] = word.slice(0, at).split('/').toReversed();
  return pod && more.length === 0 ? { pod, namespace, file: word.slice(at + 1) } : undefined;
}

/** Runs `tar` in the container and extracts the archive locally. */
function* copyFrom(session: Session, from: FileSpec, to: string): Task<number | Failure> {
  const { process } = session;
  const { reader, writer } = makePipe();
  reader.retain();
  // tar's stderr goes to kubectl's stdout.
  const streams = [new NullStream(), writer, process.streams[1]!];
  const child = execIn(session, from, ['tar', 'cf', '-', from.file], streams);
  const archive = yield* readAll(reader, process);
  reader.release();
  const code = exitStatus(yield* wait(child.exited));
  if (code !== 0) return code;
  const prefix = from.file.replace(/^\/+|\/+$/g, '');
  const { files } = machineOf(process);
  const members = readArchive(archive);
  if (members === undefined) return new Failure('tar contents corrupted');
  for (const { mode, name, text } of members) {
    if (!name.startsWith(prefix)) return new Failure('tar contents corrupted');
    const rest = name.slice(prefix.length).replace(/^\/+|\/+$/g, '');
    const path = resolvePath(process.cwd, rest === '' ? to : `${to}/${rest}`);
    files.makeDirectory(name.endsWith('/') ? path : parentPath(path), true);
    if (name.endsWith('/')) continue;
    if (files.isDirectory(path)) return new Failure(`open ${to}: is a directory`);
    files.write(path, text, mode);
  }
  return 0;
}

/** Builds an archive locally and extracts it with `tar` in the container. */
function* copyTo(session: Session, from: string, to: FileSpec): Task<number | Failure> {
  const { process } = session;
  const { files } = machineOf(process);
  const source = resolvePath(process.cwd, from);
  if (!files.stat(source)) return new Failure(`${from} doesn't exist in local filesystem`);
  const silent = [new NullStream(), new NullStream(), new NullStream()];
  const test = execIn(session, to, ['test', '-d', to.file], silent);
  const isFolder = exitStatus(yield* wait(test.exited)) === 0;
  const target = resolvePath('/', isFolder ? `${to.file}/${baseName(source)}` : to.file);
  const { reader, writer } = makePipe();
  writer.retain();
  const command = ['tar', '-xmf', '-', '-C', parentPath(target)];
  const [, out, err] = process.streams;
  const child = execIn(session, to, command, [reader, out!, err!], '-i');
  yield* writer.write(writeArchive(collect(files, source, baseName(target))));
  writer.release();
  return exitStatus(yield* wait(child.exited));
}

function collect(files: FileSystem, path: string, name: string): Member[] {
  const { kind, mode, modifiedAtUs } = files.stat(path)!;
  if (kind === 'file') return [{ name, mode, modifiedAtUs, text: files.read(path) ?? '' }];
  const inner = files.list(path)!;
  if (inner.length === 0) return [{ name: `${name}/`, mode, modifiedAtUs, text: '' }];
  return inner.flatMap((one) => collect(files, `${path}/${one}`, `${name}/${one}`));
}

/** Runs a command in the pod by spawning `kubectl exec`. */
function execIn(
  session: Session,
  { namespace, pod = '' }: FileSpec,
  command: readonly string[],
  streams: readonly Stream[],
  ...more: readonly string[]
) {
  const { env, process } = session;
  const container = session.text('container');
  const given = globalFlags
    .filter(({ name }) => session.isGiven(name) && !(name === 'namespace' && namespace))
    .map(({ name }) => `--${name}=${session.text(name)}`);
  const where = [
    ...(namespace ? [`--namespace=${namespace}`] : []),
    ...(container === '' ? [] : [`--container=${container}`]),
  ];
  const argv = ['kubectl', 'exec', ...given, ...where, ...more, pod, '--', ...command];
  const { program } = machineOf(process).findProgram('/usr/bin/kubectl', '/')!;
  const { group } = process;
  return process.host.spawn({ program, argv, env, streams, group, parent: process });
}
