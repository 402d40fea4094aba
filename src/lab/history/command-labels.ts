/* What the strips call a command line, and whether it can have caused a failure. */

const LETTERS_MAX = 24;
/** `mv` or `sed` says nothing, so these name the effect. The first that matches wins. */
const EFFECTS: readonly (readonly [RegExp, string])[] = [
  [/\bsnapshot restore\b/, 'snapshot restore'],
  [/\bsnapshot save\b/, 'snapshot save'],
  [/\bkubeadm upgrade (apply|node)\b/, 'kubeadm upgrade'],
  [/\bkubeadm upgrade (plan|diff)\b/, 'upgrade $1'],
  [/\bssh \S+ \$join\b/, 'kubeadm join'],
  [/\b(?:mv|rm(?: -\w+)?) \S*manifests\/\S*\*/, 'manifests removed'],
  [/\b(?:mv|rm(?: -\w+)?) \S*manifests\//, 'manifest removed'],
  [/\bmv \S*\*\S* \S*manifests\b/, 'manifests restored'],
  [/\bmv [^;&]*manifests\b/, 'manifest restored'],
  [/\bsed -i .*manifests\//, 'manifest edited'],
  [/\bsystemctl (stop|start|restart) (\w[\w-]*)/, '$1 $2'],
  [/\bpoweroff\b/, 'powered off'],
  [/\bp?kill .*-STOP\b/, 'process frozen'],
  [/\bp?kill .*-CONT\b/, 'process resumed'],
  [/\biptables .*-[ADFI]\b/, 'iptables changed'],
  [/\bnode (--watch )?\S+\.[jt]s\b/, 'program started'],
  [/\b(?:rollout|member|alarm) (?:undo|restart|add|remove|promote|disarm)\b/, '$&'],
  [/\bapt(-get)? install\b/, 'package install'],
  [/\bkubectl (?:apply|create)\b/, '$&'],
  [/\bmv /, 'file moved'],
  [/\bsed -i\b/, 'file edited'],
  [/\bp?kill /, 'process killed'],
];
const WRAPPERS = [
  /for .*?; do |timeout \d+ |time |sudo |\w+=\$\(/,
  /ssh (?:\$\(.*?\)|\S+) ['"]?|kubectl exec .*? -- /,
  /(?:cd|mkdir|sleep) [^;&]*(?:;|&&) /,
];
const PREFIX = new RegExp(`^(?:${WRAPPERS.map(({ source }) => source).join('|')})+`);
const WAITS = /^(?:sleep|for|while|until|kubectl wait)\b/;
const CHORES = /^(?:clear|cd|mkdir|ls|cat|head|tail|cut|grep|sed|jq|echo|printf|test)\b/;
/** These read or send a request. `etcdctl put` is how a reader tests whether writes work. */
const PROBES = [
  /^(?:curl|wget|nslookup|dig|ping|nc|watch|df|ps|ss|journalctl|iptables-save|ip addr)\b/,
  / (?:get|describe|logs|status|events|top|auth|explain|version|rollout)$/,
  / (?:ps|endpoint|member|put|save|plan|diff|port-forward|api-resources|cluster-info)$/,
];

/** Its effect, or else the program and its subcommand. Waiting and chores aren't worth a label. */
export function labelCommand(line: string): string {
  for (const [pattern, label] of EFFECTS) {
    const match = pattern.exec(line)?.[0];
    if (match) return match.replace(pattern, label).slice(0, LETTERS_MAX);
  }
  const command = line.replace(PREFIX, '').replace(/ (?:-n|--context|--server)[ =]\S+/g, '');
  const [label = ''] = /^[\w./-]+(?: [a-z]+(?:-[a-z]+)?(?= |$))?/.exec(command) ?? [];
  return WAITS.test(label) || CHORES.test(label) ? '' : label.slice(0, LETTERS_MAX);
}

export function isProbe(line: string): boolean {
  const command = labelCommand(line);
  return PROBES.some((pattern) => pattern.test(command));
}
