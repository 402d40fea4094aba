export { Console } from './console.ts';
export { ContainerRoot, type ContainerRootOptions } from './container-root.ts';
export {
  fileErrorTexts,
  FileSystem,
  type FileError,
  type FileEvent,
  type FileStatus,
} from './files.ts';
export type { FoundProgram, ProgramTable } from './find-program.ts';
export { canReach, filesOfMount } from './guarded-files.ts';
export { SANDBOX_IMAGE, type Image } from './image.ts';
export { imageLookups } from './image-lookup.ts';
export { findInterpreter, interpreterWords } from './interpreter.ts';
export { Job, type JobResult } from './job.ts';
export { Journal, JOURNAL_CAPACITY, type JournalEntry } from './journal.ts';
export { JournalStream } from './journal-stream.ts';
export { isForwardingOff, kernelFiles } from './kernel-files.ts';
export { LINUX_RELEASE, LINUX_VERSION } from './linux.ts';
export type { LineService } from './line-service.ts';
export { LOGIN_ARGV, LOGIN_SHELL, loginEnvironment } from './login.ts';
export { DEFAULT_CPUS, Machine, machineOf, type Binaries, type MachineOptions } from './machine.ts';
export { Memory } from './memory.ts';
export { isBelow, MountedFiles, type Files } from './mounted-files.ts';
export { fileReaderOf, isolatedFilesOf, locateFile, type FileReader } from './mounts.ts';
export {
  buildOf,
  installedVersion,
  KUBERNETES_PACKAGES,
  latestVersion,
  minorOf,
  packagedBinary,
  packagedVersion,
  releaseImages,
  runningVersion,
  setRunningVersion,
  type PackageName,
} from './packages.ts';
export { baseName, DEFAULT_PATH, parentPath, resolvePath } from './path.ts';
export { PidNamespace, pidsOf } from './pid-namespace.ts';
export { processName, terminalOf } from './process-name.ts';
export { Service, type ActiveState, type LastRun, type SubState } from './service.ts';
export { describeExitBriefly, exitKind, type ServiceResult } from './service-exit.ts';
export type { ReloadResult } from './service-reload.ts';
export type { ShutdownKind } from './shutdown.ts';
export {
  containerOf,
  pidOf,
  processEnvironmentOf,
  chargeMemory,
  type FileLocation,
  type PidTable,
  type ProcessEnvironment,
} from './process-environment.ts';
export { syslog } from './syslog.ts';
export { Systemd, type UnitError } from './systemd.ts';
export { formatAgo, formatTimeSpan, formatTimestamp, parseTimeSpan } from './time-span.ts';
export { notePrompt } from './prompt-log.ts';
export { Tty, TTY_OUTPUT_CAPACITY } from './tty.ts';
export type { UnitFile } from './unit-file.ts';
export { splitWords } from './unit-keys.ts';
export { unitName, type UnitFileState } from './unit-store.ts';
export { UnixSockets, type SocketError } from './unix-sockets.ts';
export { canBePlaceholder, PLACEHOLDER_IMAGE_ID, placeholdersOf } from './placeholders.ts';
export type { PlaceholderSwitch } from './placeholders.ts';
export { describeUnreadFiles, isEdited } from './unread-files.ts';
