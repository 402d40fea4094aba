import type { Environment, Random } from '../kernel/index.ts';
import type { Files } from '../machine/index.ts';

/**
 * The `MYSQL_*` variables that have a `_FILE` variant. This file follows `file_env`,
 * `docker_verify_minimum_env` and `docker_setup_db` in docker-library/mysql's docker-entrypoint.sh.
 */
const fromFiles = ['ROOT_HOST', 'DATABASE', 'USER', 'PASSWORD', 'ROOT_PASSWORD'];

const passwords = ['ROOT_PASSWORD', 'ALLOW_EMPTY_PASSWORD', 'RANDOM_ROOT_PASSWORD'];
const choice = passwords.map((name) => `    - MYSQL_${name}`).join('\n');

const noPassword = `Database is uninitialized and password option is not specified
    You need to specify one of the following as an environment variable:
${choice}`;

const purpose =
  'MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user' +
  ' and cannot be used for the root user';
const isRoot = `MYSQL_USER="root", ${purpose}
    Remove MYSQL_USER="root" and use one of the following to control the root user password:
${choice}`;

/**
 * Resolves variables such as `MYSQL_PASSWORD_FILE`, which typically point to a mounted Secret.
 *
 * @returns the environment or an error message. The script's own errors start with `[ERROR]` and
 * are logged with a timestamp.
 */
export function readVariables(
  env: Environment,
  files: Pick<Files, 'read'>,
  script: string,
): Environment | string {
  const found: Record<string, string> = { ...env };
  for (const name of fromFiles.map((end) => `MYSQL_${end}`)) {
    const path = env[`${name}_FILE`];
    if (!path) continue;
    if (env[name]) return `[ERROR] Both ${name} and ${name}_FILE are set (but are exclusive)`;
    const text = files.read(path);
    if (text === undefined) return `${script}: line 39: ${path}: No such file or directory`;
    found[name] = text.replace(/\n+$/, '');
  }
  return found;
}

/** Returns an `[ERROR]` that prevents initialization, a `[Warn]` message, or '' if all is valid. */
export function checkVariables(env: Environment): string {
  const { MYSQL_PASSWORD: password, MYSQL_USER: user } = env;
  if (!passwords.some((name) => env[`MYSQL_${name}`])) return `[ERROR] ${noPassword}`;
  if (user === 'root') return `[ERROR] ${isRoot}`;
  const odd = (given: string, missing: string, so: string): string =>
    `[Warn] MYSQL_${given} specified, but missing MYSQL_${missing}; MYSQL_${given} will ${so}`;
  if (user && !password) return odd('USER', 'PASSWORD', 'not be created');
  return password && !user ? odd('PASSWORD', 'USER', 'be ignored') : '';
}

/** Imitates `openssl rand -base64 24`. */
export function randomPassword(random: Random): string {
  const signs = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'];
  return Array.from({ length: 32 }, () => random.pick(signs)).join('');
}
