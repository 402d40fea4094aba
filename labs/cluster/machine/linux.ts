/** The Debian 12 kernel that every machine reports in `uname -r` and `uname -v`. */
export const LINUX_RELEASE = '6.1.0-41-amd64';
export const LINUX_VERSION = '#1 SMP PREEMPT_DYNAMIC Debian 6.1.158-1 (2025-11-09)';
