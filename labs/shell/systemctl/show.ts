import { signalNumbers, type Task } from '../../cluster/kernel/index.ts';
import { formatTimeSpan, formatTimestamp, type Service } from '../../cluster/machine/index.ts';
import { notSimulated } from '../real-options.ts';
import type { Request } from './request.ts';

/** Prints each unit's file and drop-ins, with each path as a header. */
export function* cat(request: Request): Task<number> {
  let code = 0;
  for (const [at, unit] of request.units.entries()) {
    const file = request.systemd.store.read(unit);
    if (file === undefined) {
      yield* request.warn(`No files found for ${unit}.\n`);
      code = 1;
      continue;
    }
    if (at > 0) yield* request.print('\n');
    const loaded = request.systemd.find(unit)?.file ?? file;
    if (request.systemd.store.hasChanged(loaded)) yield* request.warn(outdatedWarning(unit));
    const parts = file.sources.map(
      ({ path, text }) => `${request.paint(`# ${path}`, '34')}\n${text.replace(/\n?$/, '\n')}`,
    );
    yield* request.print(parts.join('\n'));
  }
  return code;
}

/** Source: systemd 252, src/systemctl/systemctl-edit.c `verb_cat` */
function outdatedWarning(unit: string): string {
  return `\
# Warning: ${unit} changed on disk, the version systemd has loaded is outdated.
# This output shows the current version of the unit's original fragment and drop-in files.
# If fragment or drop-ins were added or removed, they are not properly reflected in this output.
# Run 'systemctl daemon-reload' to reload units.
`;
}

/** Prints a unit's properties as `Name=value`. Only the properties we model are included. */
export function* show(request: Request): Task<number> {
  const wanted = request.list('property');
  if (request.units.length === 0) {
    yield* request.warn(`systemctl: ${notSimulated('show without a unit')}\n`);
  }
  for (const [at, unit] of request.units.entries()) {
    if (at > 0) yield* request.print('\n');
    const service = request.systemd.find(unit);
    const properties = service ? propertiesOf(request, service) : unknownUnit(unit);
    for (const [name, value] of Object.entries(properties)) {
      if (wanted.length > 0 && !wanted.includes(name)) continue;
      yield* request.print(request.has('value') ? `${value}\n` : `${name}=${value}\n`);
    }
    for (const name of wanted.filter((one) => !Object.hasOwn(properties, one))) {
      yield* request.warn(`systemctl: ${notSimulated(`the property ${name} of ${unit}`)}\n`);
    }
  }
  return 0;
}

function unknownUnit(name: string): Record<string, string> {
  const states = { LoadState: 'not-found', ActiveState: 'inactive', SubState: 'dead' };
  return { Id: name, Names: name, Description: name, ...states };
}

function propertiesOf(request: Request, service: Service): Record<string, string> {
  const { file, lastRun, mainProcess, times } = service;
  const time = (atUs: number | undefined): string =>
    atUs === undefined ? '' : formatTimestamp(request.process.kernel.calendar.wallAt(atUs));
  const exit = lastRun?.exit;
  const { signal } = exit ?? {};
  const status = signal === undefined ? (exit?.code ?? 0) : signalNumbers[signal];
  const exitCode = signal === undefined ? 1 : 2;
  return {
    Type: file.type,
    Restart: file.restart,
    RestartUSec: formatTimeSpan(file.restartUs),
    TimeoutStopUSec: formatTimeSpan(file.stopTimeoutUs),
    MainPID: String(mainProcess?.pid ?? 0),
    Result: service.result,
    NRestarts: String(service.restarts),
    ExecMainPID: String(lastRun?.pid ?? 0),
    ExecMainCode: String(exit === undefined ? 0 : exitCode),
    ExecMainStatus: String(status),
    Environment: file.environment.join(' '),
    Id: service.name,
    Names: service.name,
    Description: file.description,
    LoadState: file.isBad ? 'bad-setting' : 'loaded',
    ActiveState: service.state,
    SubState: service.sub,
    FragmentPath: file.path,
    DropInPaths: file.sources
      .slice(1)
      .map(({ path }) => path)
      .join(' '),
    NeedDaemonReload: request.systemd.store.hasChanged(file) ? 'yes' : 'no',
    UnitFileState: request.systemd.store.stateOf(file),
    UnitFilePreset: 'enabled',
    InactiveExitTimestamp: time(times.inactiveExitUs),
    ActiveEnterTimestamp: time(times.activeEnterUs),
    ActiveExitTimestamp: time(times.activeExitUs),
    InactiveEnterTimestamp: time(times.inactiveEnterUs),
  };
}
