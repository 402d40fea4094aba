/* Binds placeholders, unset variables and the team's own names to things that the lab has. */
import type { Entry } from './entry.ts';
import { findCalls, valuesOf, withoutComments, withoutHereDocuments, type Call } from './calls.ts';
import {
  findMemberOperand,
  findRemovedId,
  hostOfMember,
  listMemberAliases,
  removesEtcdData,
} from './etcd-member.ts';
import { toOptions, type Guesses } from './guesses.ts';
import { findKind, findPath, MEMBER_IDS, PORTS, type Place } from './inventory.ts';
import { findNodes, parseKubectl, withContainerCalls } from './kubectl.ts';
import { guessPlace, IP_ADDRESS, isCalledControlPlane, type LabHosts } from './lab-hosts.ts';
import { findNeed } from './needs.ts';
import { findMissingProgram, isAbbreviated } from './obstacles.ts';
import { findLogins, findOutputs, isLoopback } from './operands.ts';
import { describeName, findPlaceholders } from './placeholders.ts';
import { hasOtherMeaning } from './shared-words.ts';
import { findSlots, type Slot } from './slots.ts';
import { guessFolder, guessRole, isLowercaseRole, SAMPLE, VALUES } from './value-table.ts';
import { findVariables, Variables } from './variables.ts';

interface Use {
  readonly entry: Entry;
  readonly calls: readonly Call[];
  readonly slots: readonly Slot[];
  readonly placeholders: readonly string[];
}

/** The value, which is empty if the lab has none, and what it is. */
type Proposal = readonly [value: string, what: string];

const STATIC_POD = /^(etcd|kube-(?:apiserver|scheduler|controller-manager))-(.+)/;
/** The suffixes that controllers generate have no vowels. Runbooks also make some up. */
const GENERATED =
  /(?:-[\da-fx]{8,10}-\w{5}|(?:-(?:(?!http)[^\Waeiou]{5,10}|xx+|yy+|abc\w*|xyz\w*)){1,2})$/;
const REMOVED_HOST =
  'the host whose etcd member is removed. To change both, choose another member ID';
const CAPITALS = /^[A-Z][A-Z\d_-]*$/;

export class Values {
  /** By the runbook's text. An empty value marks a placeholder that nothing was found for. */
  readonly bound = new Map<string, string>();
  readonly #uses: readonly Use[];
  readonly #hosts: LabHosts;
  readonly #guesses: Guesses;
  readonly #version: string;
  readonly #created: ReadonlySet<string>;
  readonly #calls: readonly Call[];
  readonly #ambiguous = new Set<string>();
  #memberCount = 0;

  constructor(entries: readonly Entry[], hosts: LabHosts, version: string, guesses: Guesses) {
    this.#hosts = hosts;
    this.#guesses = guesses;
    this.#version = version;
    this.#uses = findUses(entries);
    this.#calls = this.#uses.flatMap(({ calls }) => calls);
    this.#created = new Set(this.#calls.flatMap(findCreated));
    this.#bindRemovedMember();
    for (const use of this.#uses) {
      const { entry, placeholders, slots } = use;
      if (!entry.isMarked) this.#bindVersions(use);
      for (const slot of entry.isMarked ? [] : slots) this.#bindExample(slot, use);
      for (const one of placeholders) {
        // A longer text around it, such as `admin@<node>`, may already have a value.
        const around = [...this.bound.keys()].find((key) => key.includes(one));
        if (around && !entry.text.replaceAll(around, '').includes(one)) continue;
        this.#bind(one, use, () => this.#propose(one));
      }
    }
  }

  #bind(text: string, { entry }: Use, propose: () => Proposal): void {
    if (this.bound.has(text)) return;
    const [value, what] = propose();
    if (value === text) return;
    const { machines } = this.#hosts;
    const lists = [machines.map(({ name }) => name), machines.map(({ address }) => address)];
    const others = [...lists, MEMBER_IDS].find((list) => list.includes(value)) ?? [];
    const chosen = this.#guesses.decide({
      id: `value:${text}`,
      line: entry.line,
      kind: 'value',
      subject: text,
      reason:
        value === ''
          ? 'Enter a value, or leave it for the reader to fill in.'
          : `${what.replace(/^(?!etcd)./, (first) => first.toUpperCase())}.`,
      chosen: value,
      options: toOptions(value === '' ? [] : [value, ...others]).map((one) =>
        others === MEMBER_IDS
          ? { ...one, label: `${one.value} (${hostOfMember(one.value)})` }
          : one,
      ),
      isFreeText: true,
    });
    this.bound.set(text, chosen.trim());
  }

  #bindRemovedMember(): void {
    const calls = this.#calls;
    const id = findRemovedId(calls);
    const use = this.#uses.find((one) => findRemovedId(one.calls));
    if (id === undefined || use === undefined || use.entry.isMarked || id.includes('$(')) return;
    const wipe = this.#uses.find((one) => one.calls.some(removesEtcdData))?.entry;
    const aliases = listMemberAliases(calls).concat(wipe?.fixedHost ?? wipe?.promptHost ?? []);
    // The node that is deleted along with a member is that member's.
    aliases.push(
      ...findNodes(calls, /^delete$/)
        .filter((node) => !/worker|\$\(/i.test(node))
        .slice(0, 1),
    );
    const named = MEMBER_IDS.find((one) =>
      aliases.some((alias) => this.#hosts.find(alias)?.name === hostOfMember(one)),
    );
    if (!MEMBER_IDS.includes(id)) {
      this.#bind(id, use, () => (named ? [named, 'an etcd member’s ID'] : this.#proposeMember()));
    }
    const host = this.#hosts.find(hostOfMember(this.bound.get(id) ?? id));
    if (host === undefined) return;
    for (const alias of aliases) this.#hosts.pin(alias, host);
    for (const one of this.#uses) {
      const [name = ''] = one.calls.flatMap((call) => findMemberOperand(call, 'add') ?? []);
      // A plain word, such as `etcd`, would be replaced in other commands too.
      if ((/\d/.test(name) && !this.#hosts.find(name)) || one.placeholders.includes(name)) {
        this.#bind(name, one, () => [host.name, 'the etcd member that was removed']);
      }
    }
  }

  /** apt and kubeadm spell a version differently, so what they share is bound with its context. */
  #bindVersions(use: Use): void {
    const { text } = use.entry;
    for (const { role, word } of findCalls(text).flatMap(findSlots)) {
      if (role !== 'version' || !(word.includes('$') || this.#isKubeadmArgument(word))) continue;
      const [number, what] = this.#proposeVersion('', word);
      if (word.startsWith('v$')) this.#bind(word, use, () => [this.#version, what]);
      for (const [pin, name] of text.matchAll(/\b(kube(?:adm|let|ctl))=(["']?)[^\s"';&()]+\2/g)) {
        if (pin.includes(word)) this.#bind(pin, use, () => [`${name}=${number}-1.1`, what]);
      }
    }
    for (const path of text.match(/stable:\/v1\.\w+/g) ?? []) {
      const own = `stable:/${this.#version.replace(/\.\d+$/, '')}`;
      // sed names the old repository as well as the new one.
      if (!/\bsed\b/.test(text)) this.#bind(path, use, () => [own, 'the lab’s apt repository']);
    }
  }

  #isKubeadmArgument(word: string): boolean {
    return this.#uses.some(({ calls }) =>
      calls.some(({ args, program }) => program === 'kubeadm' && args.includes(word)),
    );
  }

  /** Binds a word that is valid as it stands, but names something of the team's. */
  #bindExample({ role, word }: Slot, use: Use): void {
    const bind = (propose: () => Proposal, text = word): void => {
      if (this.bound.has(text) || this.#ambiguous.has(text)) return;
      if (hasOtherMeaning(text, this.#calls)) this.#ambiguous.add(text);
      else this.#bind(text, use, propose);
    };
    if (this.#created.has(word) || word.includes('$')) return;
    if (role === 'version' && !word.includes(this.#version.slice(1))) {
      return bind(() => this.#proposeVersion(word));
    }
    if (role === 'login' && /^(?!root@)[a-z_][\w.-]*@/.test(word)) {
      const host = word.replace(/.*@/, '');
      // The login must follow the author's choice for the host on its own.
      const isAlsoAlone = this.#slotsOf(host).some(
        (one) => one.word === host && one.role === 'node',
      );
      if (isAlsoAlone) bind(() => this.#proposeHost(host), host);
      const what = 'a login, and the lab’s only user is root';
      return bind(() => [`root@${this.bound.get(host) || this.#proposeHost(host)[0]}`, what]);
    }
    if (use.placeholders.some((one) => word.includes(one)) || /[<{]/.test(word)) return;
    if (/^(?:cacert|cert|key|kubeconfig|runtime)$/.test(role)) {
      const exists = findPath(word.replace(/^~/, '/root')) || word.includes('/run/containerd/');
      if (!exists) bind(() => VALUES.get(role)!);
    } else if (role === 'member' && !MEMBER_IDS.includes(word)) bind(() => this.#proposeMember());
    else if (role === 'etcd-url' && /^http:|^https:\/\/[^:]+$/.test(word)) {
      const [, host = '', port = '2379'] = /\/\/([^:/]*)(?::(\d+))?/.exec(word) ?? [];
      const address = isLoopback(host) ? host : this.#hosts.pair(host, 'etcd').address;
      bind(() => [`https://${address}:${port}`, 'an etcd member, and the lab’s use TLS']);
    } else if (word === '[127.0.0.1]') bind(() => ['127.0.0.1', 'the loopback address']);
    else if (role === 'pod') bind(() => this.#proposePod(word));
    else if (/^(?:node|login|etcd-host)$/.test(role) || PORTS.has(role.replace('host:', ''))) {
      const host = word.replace(/.*@/, '');
      if (!isLoopback(host) && !this.#hosts.find(host)) bind(() => this.#proposeHost(host), host);
    }
  }

  #slotsOf(text: string): Slot[] {
    return this.#uses.flatMap(({ slots }) => slots.filter(({ word }) => word.includes(text)));
  }

  #propose(placeholder: string): Proposal {
    const slots = this.#slotsOf(placeholder);
    const name = describeName(placeholder);
    const version = slots.find(({ role }) => role === 'version');
    if (version) return this.#proposeVersion(placeholder, version.word);
    if (slots.some(({ word }) => word.startsWith(`${placeholder}@`))) return VALUES.get('user')!;
    const roles = slots.flatMap(({ role, word }) => {
      if (role === 'pod' && STATIC_POD.exec(word)?.[2] === placeholder) return 'node';
      const isWhole = word.replace(/.*@/, '') === placeholder;
      return isWhole && !/^host:|^input/.test(role) ? role : [];
    });
    // Any other object can take a node's or a pod's name.
    const strictest = ['node', 'pod'].find((one) => roles.includes(one));
    const isForEtcd = slots.some(
      (one) => /^(?:cacert|cert|key)$/.test(one.role) && !one.word.includes('/etcd/'),
    );
    const folder = roles.every((one) => one === 'output')
      ? guessFolder(placeholder, isForEtcd)
      : undefined;
    const role = strictest ?? folder ?? roles[0] ?? guessRole(placeholder);
    // A name that is only looked up or called needn't be one of the cluster's hosts.
    const isOnlyCalled =
      slots.length > 0 && slots.every((one) => /^host:(?:80|443)?$/.test(one.role));
    if (role === 'node' && isOnlyCalled && !guessPlace(placeholder)) return ['', ''];
    const isServer = slots.some((slot) => slot.role === 'host:6443');
    if (/^(?:node|login|etcd-host)$/.test(role) || isServer) return this.#proposeHost(placeholder);
    // A “path” that is read as it stands may well be a file.
    if (folder && !name.endsWith('path')) return VALUES.get(folder)!;
    if (role === 'member') return this.#proposeMember();
    if (role === 'output') return [`/root/${name.replaceAll(' ', '-')}`, 'a path'];
    if (
      /^(?:unknown|certificatesigningrequest|volumeattachment)$/.test(role) ||
      placeholder.startsWith('{{<')
    )
      return ['', ''];
    if (roles.length === 0 && slots.some((one) => one.word === placeholder && one.role === 'input'))
      return ['', ''];
    const component = /etcd|api ?server|scheduler|controller manager/.exec(name)?.[0];
    if (role === 'pod' && component) {
      const pod = component.replace('api ', 'api').replace(' ', '-');
      return [`${pod === 'etcd' ? '' : 'kube-'}${pod}-cp-1`, 'a static pod'];
    }
    if (role === 'pod' && /core ?dns|kube proxy/.test(name) && this.#takesWorkload(placeholder)) {
      return [
        name.includes('dns') ? 'deployment/coredns' : 'daemonset/kube-proxy',
        'one of its pods',
      ];
    }
    const what = findKind(role) ? `the name of this ${role}` : 'any valid name';
    const isDeleted = role === 'namespace' && this.#isDeleted(placeholder);
    // It mustn't collide with an object that the cluster or the setup provides.
    if (this.#created.has(placeholder) || isDeleted) {
      if (findKind(role)) return [`${SAMPLE} ${name}`.trim().replaceAll(' ', '-'), what];
    }
    return VALUES.get(role) ?? [SAMPLE, what];
  }

  /** `kubectl logs` also takes a workload, which saves knowing its pod's generated name. */
  #takesWorkload(pod: string): boolean {
    const all = this.#uses.flatMap(({ calls }) =>
      calls.flatMap((call) => parseKubectl(call) ?? []),
    );
    return all
      .filter(({ args }) => args.join().includes(pod))
      .every(
        ({ args, namespace, verb }) =>
          verb === 'logs' && namespace === 'kube-system' && args.includes(pod),
      );
  }

  #isDeleted(name: string): boolean {
    const all = this.#uses.flatMap(({ calls }) => calls.map(parseKubectl));
    return all.some((one) => one?.verb === 'delete' && one.targets[0]?.name === name);
  }

  #proposeHost(text: string): Proposal {
    const slots = this.#slotsOf(text);
    const needs = [
      ...this.#listCallsAfterLogin(text).map((call) => findNeed(call)?.place),
      ...this.#calls.flatMap(
        (call) => (call.remote?.endsWith(text) && findNeed(call)?.place) || [],
      ),
      ...slots.map(({ role, word }): Place | undefined => {
        if (role === 'pod' && STATIC_POD.test(word)) return 'control-plane';
        return role === 'etcd-host' ? 'etcd' : PORTS.get(role.replace('host:', ''));
      }),
    ];
    const needed = needs.find((need) => need && need !== 'any' && need !== 'node');
    const isIntroduced = this.#uses.some(({ entry }) => isCalledControlPlane(text, entry.context));
    const named = isIntroduced ? 'control-plane' : guessPlace(text);
    const place = (named === 'node' ? undefined : named) ?? needed ?? 'node';
    const name = describeName(text);
    const all = this.#hosts.at(place);
    const isExample = /^[a-z\d]/.test(text);
    const isOther = place === 'node' ? /new|other|target|dest/ : /fail|dead|old|broken|remov/;
    // The other placeholders get the first node, which has to stay in the cluster.
    const usual = place === 'node' && this.#isDeleted(text) ? Math.min(1, all.length - 1) : 0;
    const numbered = all[Number(/\d+/.exec(name)?.[0]) - 1];
    const host =
      this.#hosts.pinned.get(text) ??
      (isExample
        ? this.#hosts.pair(text, place)
        : (numbered ?? all.at(isOther.test(name) ? -1 : usual)!));
    const what = this.#hosts.pinned.has(text) ? REMOVED_HOST : undefined;
    const isNodeName = slots.some(({ role }) => role === 'node' || role === 'pod');
    const isAddress = IP_ADDRESS.test(text) || (!isExample && /\b(?:v?ip|addr)/.test(name));
    return isAddress && !isNodeName
      ? [host.address, what ?? 'a host’s IP address']
      : [host.name, what ?? 'a node or host name'];
  }

  /** What follows each `ssh HOST` in its own block. */
  #listCallsAfterLogin(host: string): Call[] {
    let loginBlock: number | undefined;
    return this.#uses.flatMap(({ calls, entry }) => {
      const [first] = calls;
      if (!first || !/^(?:ssh|exit|logout)$/.test(first.program))
        return entry.blockLine === loginBlock ? calls : [];
      const isLogin = calls.length === 1 && findLogins(first)[0]?.endsWith(host);
      loginBlock = isLogin ? entry.blockLine : undefined;
      return [];
    });
  }

  #proposePod(name: string): Proposal {
    const [, component, node] = STATIC_POD.exec(name) ?? [];
    if (node !== undefined && !/^\d+$/.test(node)) {
      return [`${component}-${this.#hosts.pair(node, 'control-plane').name}`, 'a static pod'];
    }
    if (/^(?:coredns|kube-proxy)-/.test(name) && this.#takesWorkload(name))
      return this.#propose(name);
    return [name.replace(GENERATED, '-0'), 'a pod whose name was generated'];
  }

  /** Starts with the last member, because the commands themselves run on the first. */
  #proposeMember(): Proposal {
    const members = this.#hosts.at('etcd').filter(({ role }) => role === 'control-plane');
    const ids = MEMBER_IDS.slice(1, members.length).toReversed();
    return [ids[this.#memberCount++ % ids.length] ?? '', 'an etcd member’s ID'];
  }

  /** @param word the whole argument, of which `text` may be a part */
  #proposeVersion(text: string, word = text): Proposal {
    const what = 'a Kubernetes version, and this is the one in the lab’s package repository';
    const number = this.#version.slice(1);
    if (word !== text) return [number, what];
    const isPackage =
      !this.#isKubeadmArgument(word) &&
      this.#uses.some(({ calls }) =>
        calls.some(({ args }) => args.some((arg) => arg.endsWith(`=${word}`))),
      );
    return [isPackage ? `${number}-1.1` : text.startsWith('1') ? number : this.#version, what];
  }
}

function findUses(entries: readonly Entry[]): Use[] {
  const variables = new Variables();
  const assigned = new Variables();
  for (const { text } of entries) assigned.run(text);
  return entries.flatMap((entry) => {
    const text = entry.text.replaceAll(/\$\{(\w+)\}(?!\w)/g, '$$$1');
    const own = variables.run(text);
    // A manual step is for the team's own cluster, where the lab's values would be wrong.
    if (own.some(findMissingProgram) || own.some(isAbbreviated)) return [];
    const calls = withContainerCalls(own);
    const slots = calls.flatMap(findSlots);
    const capitals = slots.flatMap(({ role, word }) => {
      const parts = role === 'pod' ? [STATIC_POD.exec(word)?.[2] ?? word] : word.split('@');
      return isLowercaseRole(role) ? parts.filter((part) => CAPITALS.test(part)) : [];
    });
    // A value replaces a variable everywhere, which would undo a later assignment.
    const script = text.includes('kubectl') ? text : withoutHereDocuments(text);
    const unset = findVariables(script).filter((name) => !assigned.has(name));
    const marked = findPlaceholders(withoutComments(text));
    const placeholders = [...marked, ...capitals, ...unset.map((name) => `$${name}`)];
    return { entry, calls, slots, placeholders };
  });
}

function findCreated(call: Call): string[] {
  const kubectl = parseKubectl(call);
  const isCreating = kubectl?.verb === 'create' || kubectl?.verb === 'run';
  const isConfiguring = kubectl?.subcommand === 'set-cluster';
  return [
    ...(isConfiguring ? valuesOf(call.args, '--kubeconfig') : []),
    ...findOutputs(call),
    ...(isCreating ? kubectl.targets.map(({ name }) => name) : []),
  ];
}
