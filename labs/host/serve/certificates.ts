import { generateKeyPair, randomBytes } from 'node:crypto';
import { promisify } from 'node:util';
import forge from 'node-forge';
import type { Subject } from '../../cluster/api/index.ts';

const { md, pki } = forge;

const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;

/** A certificate with its key, both as PEM. */
export interface KeyPair {
  readonly certificate: string;
  readonly key: string;
}

/**
 * A real CA for one run of a lab, since real clients can't read the lab's simulated certificates.
 * Its private key never leaves this process.
 */
export class Authority {
  readonly certificate: string;
  readonly #key: unknown;

  private constructor({ certificate, key }: KeyPair) {
    this.certificate = certificate;
    this.#key = pki.privateKeyFromPem(key);
  }

  static async make(): Promise<Authority> {
    const subject = { commonName: 'kubernetes', organizations: [] };
    const keys = await makeKeys();
    const own = pki.privateKeyFromPem(keys.privateKey);
    const extensions = [
      { name: 'basicConstraints', cA: true, critical: true },
      { name: 'keyUsage', digitalSignature: true, keyCertSign: true, critical: true },
    ];
    const certificate = makeCertificate(subject, keys.publicKey, own, extensions);
    return new Authority({ certificate, key: keys.privateKey });
  }

  /** Issues a serving certificate for localhost. */
  async signServer(): Promise<KeyPair> {
    const altNames = [
      { type: 2, value: 'localhost' },
      { type: 7, ip: '127.0.0.1' },
    ];
    const subject = { commonName: 'kube-apiserver', organizations: [] };
    return this.#sign(subject, [
      { name: 'extKeyUsage', serverAuth: true },
      { name: 'subjectAltName', altNames },
    ]);
  }

  /** Issues a client certificate for a user name and groups. */
  async signClient(subject: Subject): Promise<KeyPair> {
    return this.#sign(subject, [{ name: 'extKeyUsage', clientAuth: true }]);
  }

  async #sign(subject: Subject, extensions: readonly object[]): Promise<KeyPair> {
    const { privateKey: key, publicKey } = await makeKeys();
    const use = { name: 'keyUsage', digitalSignature: true, keyEncipherment: true, critical: true };
    const certificate = makeCertificate(subject, publicKey, this.#key, [use, ...extensions]);
    return { certificate, key };
  }
}

function makeKeys(): Promise<{ publicKey: string; privateKey: string }> {
  return promisify(generateKeyPair)('rsa', {
    modulusLength: 2048,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs1', format: 'pem' },
  });
}

function makeCertificate(
  { commonName, organizations }: Subject,
  publicKey: string,
  signingKey: unknown,
  extensions: readonly object[],
): string {
  const certificate = pki.createCertificate();
  certificate.publicKey = pki.publicKeyFromPem(publicKey);
  certificate.serialNumber = `01${randomBytes(8).toString('hex')}`;
  certificate.validity.notBefore = new Date(Date.now() - HOUR_MS);
  certificate.validity.notAfter = new Date(Date.now() + YEAR_MS);
  certificate.setSubject([
    ...organizations.map((value) => ({ name: 'organizationName', value })),
    { name: 'commonName', value: commonName },
  ]);
  certificate.setIssuer([{ name: 'commonName', value: 'kubernetes' }]);
  certificate.setExtensions(extensions);
  certificate.sign(signingKey, md.sha256.create());
  return pki.certificateToPem(certificate);
}
