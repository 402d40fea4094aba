// Source: client-go util/certificate/certificate_store.go
import { decodeCertificates, decodeKey, type Certificate } from '../../api/index.ts';
import { formatRfc3339, type Task } from '../../kernel/index.ts';
import type { Machine } from '../../machine/index.ts';
import { currentPemPath } from '../api-access.ts';

type Files = Machine['files'];

/**
 * Reads the kubelet's current client certificate. Returns undefined if there is none, or an error
 * message if it can't be used.
 */
export function readStoredCert(files: Files, certDir: string): Certificate | string | undefined {
  const path = currentPemPath(certDir);
  const text = files.read(path);
  if (text === undefined) return undefined;
  const [certificate] = decodeCertificates(text);
  const failed = `could not convert data from "${path}" into cert/key pair`;
  if (!certificate) return `${failed}: tls: failed to find any PEM data in certificate input`;
  if (decodeKey(text)?.keyId === certificate.keyId) return certificate;
  return `${failed}: tls: private key does not match public key`;
}

export function datedPemPath(certDir: string, wallUs: number): string {
  const date = formatRfc3339(wallUs).replace(/[T:]/g, '-').replace('Z', '');
  return `${certDir}/kubelet-client-${date}.pem`;
}

/** Saves a certificate and its key in a dated file, and points the `current` link to it. */
export function* storeCert(
  files: Files,
  certDir: string,
  pem: string,
  wallUs: number,
): Task<string | undefined> {
  const path = datedPemPath(certDir, wallUs);
  const error =
    files.makeDirectory(certDir, true) ??
    files.write(path, pem, 0o600) ??
    (yield* files.sync(path));
  if (error) return `could not open "${path}": ${error}`;
  files.remove(currentPemPath(certDir));
  files.link(currentPemPath(certDir), path);
  return undefined;
}
