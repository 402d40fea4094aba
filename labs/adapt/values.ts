/* Binds placeholders, unset variables and the team's own names to things that the lab has. */
import type { Entry } from './entry.ts';
import { findCalls, type Call } from './calls.ts';
import {
  findMemberOperand,
  findRemovedId,
  hostOfMember,
  listMemberAliases,
  removesEtcdData,
} from './etcd-member.ts';
import { toOptions, type Guesses } from './guesses.ts';
import { findPath, MEMBER_IDS, PORTS } from './inventory.ts';
import { findNodes } from './kubectl.ts';
import type { LabHosts } from './lab-hosts.ts';
import { isLoopback } from './operands.ts';
import { Proposals, type Proposal } from './proposals.ts';
import { hasOtherMeaning } from './shared-words.ts';
import { findSlots, type Slot } from './slots.ts';
import { findCreated, findUses, type Use } from './uses.ts';
import { VALUES } from './value-table.ts';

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
  readonly #proposals: Proposals;

  constructor(entries: readonly Entry[], hosts: LabHosts, version: string, guesses: Guesses) {
    this.#hosts = hosts;
    this.#guesses = guesses;
    this.#version = version;
    this.#uses = findUses(entries);
    this.#calls = this.#uses.flatMap(({ calls }) => calls);
    this.#created = new Set(this.#calls.flatMap(findCreated));
    this.#proposals = new Proposals(this.#uses, this.#created, hosts, version);
    this.#bindRemovedMember();
    for (const use of this.#uses) {
      const { entry, placeholders, slots } = use;
      if (!entry.isMarked) this.#bindVersions(use);
      for (const slot of entry.isMarked ? [] : slots) this.#bindExample(slot, use);
      for (const one of placeholders) {
        // A longer text around it, such as `admin@<node>`, may already have a value.
        const around = [...this.bound.keys()].find((key) => key.includes(one));
        if (around && !entry.text.replaceAll(around, '').includes(one)) continue;
        this.#bind(one, use, () => this.#proposals.forPlaceholder(one));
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
      this.#bind(id, use, () =>
        named ? [named, 'an etcd member’s ID'] : this.#proposals.forMember(),
      );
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
      if (role !== 'version' || !(word.includes('$') || this.#proposals.isKubeadmArgument(word)))
        continue;
      const [number, what] = this.#proposals.forVersion('', word);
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

  /** Binds a word that is valid as it stands, but names something of the team's. */
  #bindExample({ role, word }: Slot, use: Use): void {
    const bind = (propose: () => Proposal, text = word): void => {
      if (this.bound.has(text) || this.#ambiguous.has(text)) return;
      if (hasOtherMeaning(text, this.#calls)) this.#ambiguous.add(text);
      else this.#bind(text, use, propose);
    };
    if (this.#created.has(word) || word.includes('$')) return;
    if (role === 'version' && !word.includes(this.#version.slice(1))) {
      return bind(() => this.#proposals.forVersion(word));
    }
    if (role === 'login' && /^(?!root@)[a-z_][\w.-]*@/.test(word)) {
      const host = word.replace(/.*@/, '');
      // The login must follow the author's choice for the host on its own.
      const isAlsoAlone = this.#proposals
        .slotsOf(host)
        .some((one) => one.word === host && one.role === 'node');
      if (isAlsoAlone) bind(() => this.#proposals.forHost(host), host);
      const what = 'a login, and the lab’s only user is root';
      return bind(() => [`root@${this.bound.get(host) || this.#proposals.forHost(host)[0]}`, what]);
    }
    if (use.placeholders.some((one) => word.includes(one)) || /[<{]/.test(word)) return;
    if (/^(?:cacert|cert|key|kubeconfig|runtime)$/.test(role)) {
      const exists = findPath(word.replace(/^~/, '/root')) || word.includes('/run/containerd/');
      if (!exists) bind(() => VALUES.get(role)!);
    } else if (role === 'member' && !MEMBER_IDS.includes(word))
      bind(() => this.#proposals.forMember());
    else if (role === 'etcd-url' && /^http:|^https:\/\/[^:]+$/.test(word)) {
      const [, host = '', port = '2379'] = /\/\/([^:/]*)(?::(\d+))?/.exec(word) ?? [];
      const address = isLoopback(host) ? host : this.#hosts.pair(host, 'etcd').address;
      bind(() => [`https://${address}:${port}`, 'an etcd member, and the lab’s use TLS']);
    } else if (word === '[127.0.0.1]') bind(() => ['127.0.0.1', 'the loopback address']);
    else if (role === 'pod') bind(() => this.#proposals.forPod(word));
    else if (/^(?:node|login|etcd-host)$/.test(role) || PORTS.has(role.replace('host:', ''))) {
      const host = word.replace(/.*@/, '');
      if (!isLoopback(host) && !this.#hosts.find(host))
        bind(() => this.#proposals.forHost(host), host);
    }
  }
}
