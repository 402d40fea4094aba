/** etcdctl's exit codes. See etcd pkg/cobrautl/error.go. */
export const EXIT = {
  error: 1,
  badConnection: 2,
  invalidInput: 3,
  badFeature: 4,
  interrupted: 5,
  badArgs: 128,
} as const;

export class Failure {
  readonly message: string;
  readonly code: number;

  constructor(message: string, code: number = EXIT.error) {
    this.message = message;
    this.code = code;
  }
}

/** A failure for input that makes real etcdctl panic. */
export class Panic extends Failure {
  constructor(message: string) {
    super(message, 2);
  }
}
