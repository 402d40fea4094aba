/* Checks the arguments and options of simulated plugins. Source: each plugin's setup.go */
import { checkDuration, parseDuration } from '../flags/index.ts';
import { SECOND } from '../kernel/index.ts';
import { parseError, type Directive, type ServerBlock, type Setting } from './corefile.ts';

/** Returns CoreDNS's error message. */
type Check = (setting: Setting) => string | undefined;

interface Syntax {
  readonly args?: Check;
  readonly options?: Readonly<Record<string, Check>>;
  /**
   * Valid options that have no effect in the lab. An entry may include the option's first argument.
   */
  readonly ignored?: readonly string[];
  readonly unknown?: Check;
  readonly isRepeatable?: boolean;
}

const wrongCount: Check = (setting) => {
  const last = setting.args.at(-1) ?? setting.name;
  return parseError(setting, `Wrong argument count or unexpected line ending after '${last}'`);
};
const unknownProperty: Check = (option) => parseError(option, `unknown property '${option.name}'`);
const anything: Check = () => undefined;

function takes(min: number, max: number, check: Check = anything): Check {
  return (setting) => {
    const { length } = setting.args;
    return length < min || length > max ? wrongCount(setting) : check(setting);
  };
}

const integers: Check = ({ args }) => {
  const wrong = args.find((arg) => !/^[+-]?\d+$/.test(arg));
  return wrong === undefined ? undefined : `strconv.Atoi: parsing "${wrong}": invalid syntax`;
};

const address: Check = takes(0, 1, ({ args: [text] }) => {
  return text === undefined || text.includes(':')
    ? undefined
    : `address ${text}: missing port in address`;
});

function checkCacheTtl(text: string | undefined): string | undefined {
  return Number(text) <= 0 ? `cache TTL can not be zero or negative: ${text}` : undefined;
}

const cacheLimits = takes(1, 3, (option) => integers(option) ?? checkCacheTtl(option.args[1]));

const kubernetes: Syntax = {
  options: {
    pods: takes(1, 1, ({ args: [mode = ''] }) => {
      if (['disabled', 'verified', 'insecure'].includes(mode)) return undefined;
      return `wrong value for pods: ${mode},  must be one of: disabled, verified, insecure`;
    }),
    ttl: takes(1, 1, (option) => {
      const ttl = Number(option.args[0]);
      const outside = parseError(option, `ttl must be in range [0, 3600]: ${ttl}`);
      return integers(option) ?? (ttl < 0 || ttl > 3_600 ? outside : undefined);
    }),
    ignore: ({ args: [what = 'empty_service'] }) =>
      what === 'empty_service' ? undefined : `unable to parse ignore value: '${what}'`,
    fallthrough: anything,
    namespaces: takes(1, Infinity),
    noendpoints: takes(0, 0),
    endpoint_pod_names: takes(0, 0),
  },
  ignored: [
    ...['pods verified', 'endpoint', 'tls', 'kubeconfig', 'labels', 'namespace_labels'],
    ...['multicluster', 'startup_timeout', 'apiserver_qps', 'apiserver_burst'],
    'apiserver_max_inflight',
  ],
  unknown: unknownProperty,
};

const forward: Syntax = {
  args: takes(2, Infinity),
  options: {
    except: takes(1, Infinity),
    policy: takes(1, 1, (option) => {
      const [policy = ''] = option.args;
      if (['random', 'round_robin', 'sequential'].includes(policy)) return undefined;
      return parseError(option, `unknown policy '${policy}'`);
    }),
    max_concurrent: takes(1, 1, (option) => {
      const limit = Number(option.args[0]);
      return (
        integers(option) ?? (limit < 0 ? `max_concurrent can't be negative: ${limit}` : undefined)
      );
    }),
    prefer_udp: takes(0, 0),
  },
  ignored: [
    ...['force_tcp', 'expire', 'max_fails', 'health_check', 'tls', 'tls_servername', 'next'],
    ...['failover', 'failfast_all_unhealthy_upstreams', 'max_connect_attempts', 'max_idle_conns'],
  ],
  unknown: unknownProperty,
  isRepeatable: true,
};

const syntaxes: Readonly<Record<string, Syntax>> = {
  kubernetes,
  forward,
  cache: {
    args: ({ args }) => checkCacheTtl(args[0]),
    options: {
      success: cacheLimits,
      denial: cacheLimits,
      keepttl: takes(0, 0),
      disable: takes(1, Infinity, ({ args: [kind] }) => {
        if (kind === 'success' || kind === 'denial') return undefined;
        return 'cache type for disable must be "success" or "denial"';
      }),
    },
    ignored: ['prefetch', 'serve_stale', 'servfail'],
  },
  hosts: {
    options: {
      fallthrough: anything,
      no_reverse: anything,
      ttl: (option) => {
        const [text] = option.args;
        if (text === undefined) return parseError(option, 'ttl needs a time in second');
        if (integers(option)) return parseError(option, 'ttl needs a number of second');
        const isValid = Number(text) > 0 && Number(text) <= 65_535;
        return isValid ? undefined : parseError(option, 'ttl provided is invalid');
      },
    },
    ignored: ['reload'],
    unknown: anything,
  },
  health: {
    args: address,
    options: {
      lameduck: takes(1, 1, ({ args: [time = ''] }) => {
        const why = checkDuration(time);
        return why && `unable to parse lameduck duration value: '${time}': ${why}`;
      }),
    },
  },
  ready: { args: address, ignored: ['monitor'] },
  prometheus: { args: address },
  errors: {
    args: takes(0, 1, (setting) => {
      const [file = 'stdout'] = setting.args;
      return file === 'stdout' ? undefined : parseError(setting, `invalid log file: ${file}`);
    }),
    ignored: ['consolidate', 'stacktrace'],
  },
  log: {
    options: {
      class: takes(1, Infinity, ({ args }) => {
        const wrong = args.find((name) => !['all', 'success', 'denial', 'error'].includes(name));
        return wrong && `invalid Class: ${wrong}`;
      }),
    },
    isRepeatable: true,
  },
  loadbalance: {
    args: ({ args: [policy = 'round_robin'] }) =>
      ['round_robin', 'weighted'].includes(policy) ? undefined : `unknown policy: ${policy}`,
    ignored: ['reload', 'prefer'],
    isRepeatable: true,
  },
  loop: { args: takes(0, 0) },
  reload: {
    args: takes(0, 2, ({ args }) => {
      const wrong = args.map(checkDuration).find(Boolean);
      const isShort = (parseDuration(args[0] ?? '') ?? Infinity) < 2 * SECOND;
      return wrong ?? (isShort ? 'interval value must be greater or equal to 2s' : undefined);
    }),
    isRepeatable: true,
  },
};

/** The error that stops CoreDNS from starting with this block. */
export function validateBlock({ directives }: ServerBlock): string | undefined {
  for (const [at, directive] of directives.entries()) {
    const syntax = syntaxes[directive.name];
    if (!syntax) continue;
    const isRepeated = !syntax.isRepeatable && directives[at - 1]?.name === directive.name;
    const error = isRepeated
      ? 'this plugin can only be used once per Server Block'
      : (syntax.args?.(directive) ?? validateOptions(directive, syntax));
    if (error) return `plugin/${directive.name}: ${error}`;
  }
  return undefined;
}

function validateOptions({ options }: Directive, syntax: Syntax): string | undefined {
  const checks = new Map(Object.entries(syntax.options ?? {}));
  let hasFallthrough = false;
  for (const option of options) {
    if (syntax.ignored?.includes(option.name)) continue;
    // The hosts plugin accepts unknown lines as host entries, but only before `fallthrough`.
    const unknown: Check = hasFallthrough ? unknownProperty : (syntax.unknown ?? unexpected);
    const error = (checks.get(option.name) ?? unknown)(option);
    if (error) return error;
    hasFallthrough ||= option.name === 'fallthrough';
  }
  return undefined;
}

function unexpected(option: Setting): string | undefined {
  return wrongCount({ ...option, args: [] });
}

/** Arguments the lab ignores: log formats, weighted balancing, DNS over TLS and CIDR zones. */
const IGNORED_ARGUMENT = /\{.*\}|^weighted$|^tls:\/\/|^[\d.]+\/\d+$/;

/** Anything else is another protocol, a CIDR, a snippet or a variable. */
const PLAIN_ZONE = /^[\w.-]+$/;

/** A warning for each valid setting that has no effect in the lab. */
export function findUnsimulated({ directives, zones }: ServerBlock): string[] {
  const unserved = zones
    .filter((zone) => !PLAIN_ZONE.test(zone))
    .map((zone) => `the lab does not model the server address "${zone.slice(0, -1)}": ignored`);
  const settings = directives.flatMap(({ name, args, options }) => {
    const syntax = syntaxes[name];
    if (!syntax) return [`plugin/${name}: the lab does not model it`];
    const ignored = options.flatMap((option) =>
      [option.name, `${option.name} ${option.args[0]}`].filter((key) =>
        syntax.ignored?.includes(key),
      ),
    );
    const capacities = options
      .filter(({ name: kind, args: [size] }) => /^(success|denial)$/.test(kind) && size !== '9984')
      .map((option) => `${option.name} ${option.args[0]}`);
    // kubeadm's own line needs no warning, and its endpoint says that it has no metrics.
    if (name === 'prometheus' && args[0] !== ':9153') ignored.push('metrics');
    // These listen on every address, whichever one is given.
    if (/^(health|ready)$/.test(name) && /^(?!:|0\.0\.0\.0:)./.test(args[0] ?? '')) {
      ignored.push(args[0]!);
    }
    const words = [...args, ...options.flatMap((option) => option.args)];
    return [...words.filter((word) => IGNORED_ARGUMENT.test(word)), ...ignored, ...capacities].map(
      (what) => `plugin/${name}: the lab does not model "${what}": ignored`,
    );
  });
  return [...unserved, ...settings];
}
