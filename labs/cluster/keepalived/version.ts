export const VERSION_LINE = 'Keepalived v2.2.7 (01/16,2022)';

/** The output of `--version`, without the build options and kernel version. */
export const BANNER = `${VERSION_LINE}

Copyright(C) 2001-2022 Alexandre Cassen, <acassen@gmail.com>
`;
