/** Sandbox code that defines text encoding, query strings and `structuredClone`. */
export const dataSource = String.raw`
class TextEncoder {
  encode(text = '') {
    const binary = unescape(encodeURIComponent(String(text).toWellFormed()));
    const bytes = new Uint8Array(binary.length);
    for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at);
    return bytes;
  }
}

const UNFINISHED = /(?:[\xc2-\xf4]|[\xe0-\xf4][\x80-\xbf]|[\xf0-\xf4][\x80-\xbf]{2})$/;

class TextDecoder {
  #rest = '';

  decode(input = new Uint8Array(), { stream = false } = {}) {
    const bytes = input instanceof ArrayBuffer ? new Uint8Array(input) : input;
    let binary = this.#rest;
    for (let at = 0; at < bytes.length; at += 1024) {
      binary += String.fromCharCode.apply(null, bytes.subarray(at, at + 1024));
    }
    this.#rest = (stream && UNFINISHED.exec(binary.slice(-3))?.[0]) || '';
    binary = binary.slice(0, binary.length - this.#rest.length);
    return binary.replace(/[\xc0-\xff][\x80-\xbf]*|[\x80-\xbf]/g, (sequence) => {
      try {
        return decodeURIComponent(escape(sequence));
      } catch {
        return '\ufffd';
      }
    });
  }
}

class URLSearchParams {
  #pairs = [];

  constructor(from = '') {
    const decode = (text) => decodeURIComponent(text.replaceAll('+', ' '));
    const split = (pair) => /([^=]*)=?(.*)/s.exec(pair).slice(1).map(decode);
    if (typeof from === 'string') from = (from.replace(/^\?/, '').match(/[^&]+/g) ?? []).map(split);
    for (const pair of Symbol.iterator in from ? from : Object.entries(from)) this.append(...pair);
  }

  append(name, value) { this.#pairs.push([String(name), String(value)]); }
  delete(name) { this.#pairs = this.#pairs.filter(([key]) => key !== name); }
  set(name, value) { this.delete(name); this.append(name, value); }
  get(name) { return this.#pairs.find(([key]) => key === name)?.[1] ?? null; }
  has(name) { return this.get(name) !== null; }
  [Symbol.iterator]() { return this.#pairs.values(); }
  toString() {
    const encode = (text) => encodeURIComponent(text).replaceAll('%20', '+');
    return this.#pairs.map((pair) => pair.map(encode).join('=')).join('&');
  }
}

function clone(value, copies) {
  if (typeof value === 'function') throw new TypeError('A function could not be cloned.');
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  const Same = [Date, RegExp, Uint8Array].find((type) => value instanceof type);
  if (Same) return new Same(value);
  const copy = new ([Array, Map, Set].find((type) => value instanceof type) ?? Object)();
  copies.set(value, copy);
  if (copy instanceof Set) value.forEach((item) => copy.add(clone(item, copies)));
  if (copy instanceof Map) {
    value.forEach((item, key) => copy.set(clone(key, copies), clone(item, copies)));
  }
  for (const key of Object.keys(value)) copy[key] = clone(value[key], copies);
  return copy;
}

const structuredClone = (value) => clone(value, new Map());
Object.assign(globalThis, { TextEncoder, TextDecoder, URLSearchParams, structuredClone });
`;
