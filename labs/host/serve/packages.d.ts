/** Minimal declarations for two packages that ship without types. */

declare module 'node-forge' {
  interface Attribute {
    readonly name: string;
    readonly value: string;
  }
  interface Certificate {
    publicKey: unknown;
    serialNumber: string;
    readonly validity: { notBefore: Date; notAfter: Date };
    setSubject(attributes: readonly Attribute[]): void;
    setIssuer(attributes: readonly Attribute[]): void;
    setExtensions(extensions: readonly object[]): void;
    sign(key: unknown, digest: unknown): void;
  }
  const forge: {
    readonly md: { readonly sha256: { create(): unknown } };
    readonly pki: {
      createCertificate(): Certificate;
      certificateToPem(certificate: Certificate): string;
      privateKeyFromPem(pem: string): unknown;
      publicKeyFromPem(pem: string): unknown;
    };
  };
  export default forge;
}

declare module 'ws' {
  import type { IncomingMessage } from 'node:http';
  import type { Duplex } from 'node:stream';

  export interface WebSocket {
    send(data: Uint8Array): void;
    close(code?: number): void;
    on(event: 'message', listener: (data: Buffer) => void): void;
    on(event: 'close' | 'error', listener: () => void): void;
  }
  /** Used only by tests. */
  export default class Client {
    constructor(url: string, protocols: readonly string[], options: object);
    send(data: Uint8Array): void;
    on(event: 'message' | 'open' | 'close', listener: (data: Buffer) => void): void;
  }
  export class WebSocketServer {
    constructor(options: { readonly noServer: true; readonly perMessageDeflate?: boolean });
    on(event: 'headers', listener: (headers: string[], request: IncomingMessage) => void): void;
    handleUpgrade(
      request: IncomingMessage,
      socket: Duplex,
      head: Buffer,
      done: (socket: WebSocket) => void,
    ): void;
  }
}
