/* The files, systemd units and network addresses that a call uses. */
import { operandsOf, SSH_VALUE_OPTION, valuesOf, type Call } from './calls.ts';

export interface Address {
  readonly host: string;
  /** Empty if the call has none, as with `ping`. */
  readonly port: string;
}

const READERS = /^(?:cat|less|head|tail|ls|cd|du|df|wc|diff|sha256sum|base64)$/;
const FILE_OPTIONS = ['--config', '--cacert', '--cert', '--key', '--patch-file', '--from-env-file'];
const ETCD_VALUE_OPTION = /^(?:-w|--(?!skip-hash|mark-compacted|cluster$|debug)[\w-]+)$/;

export function etcdOperands({ args, program }: Call): string[] {
  return /^etcd[cu]tl$/.test(program) ? operandsOf(args, ETCD_VALUE_OPTION) : [];
}

export function crictlOperands({ args, program }: Call): string[] {
  const valueOption = /^(?:-[ro]|--(?:\w+-endpoint|tail|since|output|name|config|timeout))$/;
  return program === 'crictl' ? operandsOf(args, valueOption) : [];
}

/** The files and folders that must exist. */
export function findInputs(call: Call): string[] {
  const paths = [...call.inputs, ...valuesOf(call.args, ...FILE_OPTIONS), ...inputOperands(call)];
  return call.program === 'ssh' ? [] : paths.filter(isLocalFile);
}

function inputOperands(call: Call): string[] {
  const { args, program } = call;
  const operands = operandsOf(args).filter((one) => !/^\+?\d+$/.test(one));
  if (program === 'stat') return operandsOf(args, /^-c$/);
  if (READERS.test(program)) return operands;
  if (/^(?:source|\.|bash|sh)$/.test(program)) return operands.slice(0, 1);
  if (program === 'find') return operandsOf(args.slice(0, 1));
  if (/^(?:cp|mv)$/.test(program)) return operands.slice(0, -1);
  if (program === 'scp') return operandsOf(args, SSH_VALUE_OPTION).slice(0, -1);
  if (program === 'rm') return args.some((arg) => /^-\w*f/.test(arg)) ? [] : operands;
  if (/^(?:chmod|chown)$/.test(program)) return operandsOf(args).slice(1);
  if (/^(?:e?grep|sed|awk|jq)$/.test(program)) {
    const last = args.at(-2) === '-e' ? [] : operands.slice(1).slice(-1);
    return last.filter((one) => /^[\w~/][\w.*-]*[./][\w./*-]*$/.test(one));
  }
  if (program === 'openssl') return valuesOf(args, '-in', '-key', '-CA', '-CAkey', '-CAfile');
  if (program === 'tar') return /^-?\w*[xt]/.test(args[0] ?? '') ? args.slice(1, 2) : [];
  if (program === 'kubectl' && !args.includes('logs') && !args.includes('--')) {
    const data = valuesOf(args, '--from-file').map((one) => one.replace(/.*=/, ''));
    return [...valuesOf(args, '-f', '--filename'), ...data];
  }
  const [noun, verb, file] = etcdOperands(call);
  if (noun === 'snapshot' && verb !== 'save' && file !== undefined) return [file];
  return program.includes('/') ? [program] : [];
}

/** The files and folders that it creates. */
export function findOutputs(call: Call): string[] {
  return [...call.outputs, ...outputOperands(call)].filter(isLocalFile);
}

function outputOperands(call: Call): string[] {
  const { args, program } = call;
  const operands = operandsOf(args, /^-m$/);
  if (/^(?:mkdir|touch|tee|vim?|nano)$/.test(program)) return operands;
  if (/^(?:cp|mv|scp|ln|install|fallocate)$/.test(program)) return operands.slice(-1);
  if (/^(?:curl|wget|gpg)$/.test(program)) return valuesOf(args, '-o', '-O', '-Lo', '--output');
  if (program === 'openssl') return valuesOf(args, '-out', '-keyout');
  if (program === 'dd') return valuesOf(args, 'of');
  if (program === 'gzip') return operands.map((one) => `${one}.gz`);
  if (program === 'kubectl' && args.includes('cp')) return operands.slice(-1);
  if (program === 'tar') {
    return /^-?\w*c/.test(args[0] ?? '') ? args.slice(1, 2) : [valuesOf(args, '-C')[0] ?? '.'];
  }
  const [, verb, file = ''] = etcdOperands(call);
  if (verb === 'restore') return [valuesOf(args, '--data-dir')[0] ?? 'default.etcd'];
  return verb === 'save' ? [file] : [];
}

function isLocalFile(path: string): boolean {
  return !/^(?:-?$|\$|\/dev\/(?:null|zero|std|u?random)|[^/]*:|\{\})/.test(path);
}

export function findUnits({ args, program }: Call): string[] {
  const [verb = '', ...rest] = operandsOf(args, /^(?:-[npto]|--(?:type|state|property|lines))$/);
  const units = [
    ...(program === 'service' ? [verb] : []),
    ...(program === 'systemctl' && !verb.startsWith('list-') ? rest : []),
    ...(program === 'journalctl' ? valuesOf(args.map(toUnitOption), '--unit') : []),
  ];
  return units.map((unit) => unit.replace(/\.service$/, ''));
}

function toUnitOption(arg: string): string {
  return /^-\w*u$/.test(arg) ? '--unit' : arg;
}

export function findAddresses({ args, program }: Call): Address[] {
  if (program === 'kubectl') {
    return valuesOf(args, '-f', '--filename')
      .filter((one) => one.includes('://'))
      .map(parseAddress);
  }
  if (program === 'openssl') return valuesOf(args, '-connect').map(parseAddress);
  if (/^(?:curl|wget)$/.test(program)) {
    const urls = args.filter((arg) => /^https?:\/\//.test(arg));
    const bare = operandsOf(args, /^(?:-\w*[oOHXdumwT]|--[\w-]+)$/).slice(0, 1);
    return (urls.length > 0 ? urls : bare).map(parseAddress);
  }
  if (!/^(?:ping|nc|netcat|nslookup|dig)$/.test(program) || args.includes('-l')) return [];
  const [host, port = ''] = operandsOf(args, /^-[cwWist]$/).filter((one) => !/^[+@]/.test(one));
  // With a DNS server of its own, a lookup has to reach only that.
  const server = program === 'nslookup' ? port : args.find((one) => one.startsWith('@'))?.slice(1);
  if (server) return [{ host: server, port: '' }];
  return host === undefined ? [] : [{ host, port: /^\d+$/.test(port) ? port : '' }];
}

export function parseAddress(url: string): Address {
  const [, scheme, host = '', port] = /^(?:(\w+):\/\/)?([^/:]*)(?::([^/]+))?/.exec(url)!;
  return { host, port: port ?? (scheme === 'https' ? '443' : '80') };
}

export function isLoopback(host: string): boolean {
  return /^(?:localhost|\[?127\.0\.0\.1\]?|0\.0\.0\.0|\[|)$/.test(host);
}

/** The `[USER@]HOST` of an ssh or scp call. */
export function findLogins({ args, program }: Call): string[] {
  const operands = operandsOf(args, SSH_VALUE_OPTION);
  if (program === 'ssh') return operands.slice(0, 1);
  return program === 'scp' ? operands.flatMap((one) => /^([^/:]+):/.exec(one)?.[1] ?? []) : [];
}
