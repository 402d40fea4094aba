/** Converts between an object's JSON and its value in etcd. Source: apiserver storage/value */
export interface Transformer {
  toStorage(key: string, text: string): string;
  fromStorage(key: string, value: string): Transformed | { readonly error: string };
}

export interface Transformed {
  readonly text: string;
  /** The value isn't encrypted with the current key, so even a no-op update rewrites it. */
  readonly isStale: boolean;
}

export const ENCRYPTED_PREFIX = 'k8s:enc:';

/** For resources without encryption at rest. */
export const identity: Transformer = {
  toStorage: (_key, text) => text,
  fromStorage: (_key, value) =>
    value.startsWith(ENCRYPTED_PREFIX)
      ? { error: 'identity transformer tried to read encrypted data' }
      : { text: value, isStale: false },
};
