/** A line of a Corefile: a plugin, or an option inside a plugin's braces. */
export interface Setting {
  readonly name: string;
  readonly args: readonly string[];
  /** The file and line, such as `/etc/coredns/Corefile:7`. */
  readonly where: string;
}

export interface Directive extends Setting {
  readonly options: readonly Setting[];
}

/** The zones a server answers for, its port and its plugins. */
export interface ServerBlock {
  readonly zones: readonly string[];
  readonly port: number;
  readonly directives: readonly Directive[];
}

interface Token {
  readonly text: string;
  readonly line: number;
}

/** Plugins see a query in this order, whatever the order of their lines. Source: plugin.cfg */
const order = `import root metadata geoip cancel tls proxyproto quic grpc_server https https3
  timeouts multisocket reload nsid bufsize bind debug trace ready health pprof prometheus errors log
  dnstap local dns64 acl any chaos loadbalance tsig cache rewrite header dnssec autopath minimal
  template transfer hosts route53 azure clouddns k8s_external kubernetes file auto secondary etcd
  loop forward grpc erratic whoami on sign view nomad`.split(/\s+/);

export function parseError({ where }: Pick<Setting, 'where'>, message: string): string {
  return `${where} - Error during parsing: ${message}`;
}

/**
 * Returns the server blocks, or CoreDNS's error message.
 *
 * Source: coredns/caddy caddyfile/parse.go; coredns core/dnsserver/register.go
 */
export function parseCorefile(text: string, path: string, port = 53): ServerBlock[] | string {
  // Reversed, so that `pop` reads the next token.
  const tokens = tokenize(text).toReversed();
  const [last] = tokens;
  if (!last) return [];
  const blocks: ServerBlock[] = [];
  const served = new Set<string>();
  while (tokens.length > 0) {
    const keys = tokens.at(-1)?.text === '{' ? undefined : readSetting(tokens, path);
    const hasBraces = skip(tokens, '{');
    const directives = readDirectives(tokens, path);
    if (typeof directives === 'string') return directives;
    if (hasBraces && !skip(tokens, '}') && last.text !== '}') {
      return `${path}:${last.line} - Syntax error: Unexpected token '${last.text}', expecting '}'`;
    }
    const servers = (keys ? [keys.name, ...keys.args] : []).map((key) => readServer(key, port));
    for (const server of servers) {
      const key = `dns://${server.zone}:${server.port}`;
      if (served.has(key)) return `cannot serve ${key} - it is already defined`;
      served.add(key);
    }
    for (const own of new Set(servers.map((server) => server.port))) {
      const zones = servers.filter((server) => server.port === own).map(({ zone }) => zone);
      blocks.push({ zones, port: own, directives });
    }
  }
  return blocks;
}

function readDirectives(tokens: Token[], path: string): Directive[] | string {
  const directives: Directive[] = [];
  while (tokens.length > 0 && tokens.at(-1)?.text !== '}') {
    const setting = readSetting(tokens, path);
    const { name } = setting;
    if (!order.includes(name)) return parseError(setting, `Unknown directive '${name}'`);
    const options: Setting[] = [];
    for (let depth = skip(tokens, '{') ? 1 : 0; depth > 0;) {
      if (tokens.length === 0) return parseError(options.at(-1) ?? setting, 'Unexpected EOF');
      if (skip(tokens, '{')) depth++;
      else if (skip(tokens, '}')) depth--;
      else options.push(readSetting(tokens, path));
    }
    directives.push({ ...setting, options });
  }
  return directives.sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name));
}

/** Reads a word and its arguments, up to a brace or the end of the line. */
function readSetting(tokens: Token[], path: string): Setting {
  const { text: name, line } = tokens.pop()!;
  const args: string[] = [];
  while (tokens.at(-1)?.line === line && !/^[{}]$/.test(tokens.at(-1)!.text)) {
    args.push(tokens.pop()!.text);
  }
  return { name, args, where: `${path}:${line}` };
}

function skip(tokens: Token[], text: string): boolean {
  return tokens.at(-1)?.text === text && tokens.pop() !== undefined;
}

function tokenize(text: string): Token[] {
  return text.split('\n').flatMap((content, at) => {
    const words = content.match(/"[^"]*"|#.*|[^\s#]+/g) ?? [];
    return words
      .filter((word) => !word.startsWith('#'))
      .map((word) => ({ text: word.replaceAll('"', ''), line: at + 1 }));
  });
}

/** Parses a server address such as `.:53`, `example.org` or `dns://example.org:1053`. */
function readServer(text: string, defaultPort: number): { zone: string; port: number } {
  const [, name = '', port] = /^(?:dns:\/\/)?(.*?)(?::(\d+))?,?$/.exec(text) ?? [];
  return { zone: toFqdn(name), port: Number(port ?? defaultPort) };
}

/** Makes a name fully qualified: `cluster.local` becomes `cluster.local.` */
export function toFqdn(name: string): string {
  const lower = name.toLowerCase();
  return lower.endsWith('.') ? lower : `${lower}.`;
}

/** The arguments of every line of an option, or undefined if it isn't set. */
export function optionArgs({ options }: Directive, name: string): string[] | undefined {
  const lines = options.filter((option) => option.name === name);
  return lines.length > 0 ? lines.flatMap(({ args }) => args) : undefined;
}
