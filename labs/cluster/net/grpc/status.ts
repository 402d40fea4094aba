/** gRPC's status codes, by the names that Go prints. */
const codes = [
  'OK',
  'Canceled',
  'Unknown',
  'InvalidArgument',
  'DeadlineExceeded',
  'NotFound',
  'AlreadyExists',
  'PermissionDenied',
  'ResourceExhausted',
  'FailedPrecondition',
  'Aborted',
  'OutOfRange',
  'Unimplemented',
  'Internal',
  'Unavailable',
  'DataLoss',
  'Unauthenticated',
] as const;

export type GrpcCode = (typeof codes)[number];

export function isGrpcCode(text: string): text is GrpcCode {
  return (codes as readonly string[]).includes(text);
}

/** A gRPC status. It is returned in place of the reply, never thrown. */
export class RpcError {
  readonly code: GrpcCode;
  readonly message: string;

  constructor(code: GrpcCode, message: string) {
    this.code = code;
    this.message = message;
  }

  /** Matches grpc-go's error format. */
  toString(): string {
    return `rpc error: code = ${this.code} desc = ${this.message}`;
  }
}
