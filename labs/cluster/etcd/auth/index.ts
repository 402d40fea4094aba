/**
 * etcd's own role-based access control. Kubernetes doesn't use it, because only API servers talk to
 * etcd.
 *
 * Users have roles, roles have permissions on key ranges, and `root` can do anything. All of this
 * is replicated through Raft. A client sends its password once and gets a token for later calls.
 * Permissions are checked twice: before a request is proposed and again when it is applied. Roles
 * can change in between, so every change increments the auth revision, and requests from an older
 * revision are rejected.
 *
 * `auth-store.ts` stores users and roles, `permission.ts` compares ranges, `tokens.ts` maps tokens
 * to users, `password.ts` hashes passwords, and `check.ts` authorizes whole requests.
 *
 * Not modelled: usernames from client certificates, JWT tokens, bcrypt.
 *
 * @see etcd server/auth (v3.5), server/etcdserver/apply_auth.go
 */
export {
  AuthStore,
  type AuthError,
  type AuthInfo,
  type AuthRequest,
  type AuthState,
} from './auth-store.ts';
export { checkRequest } from './check.ts';
export { hashPassword, verifyPassword } from './password.ts';
export { makeTokenPrefix, tokenIndex } from './tokens.ts';
