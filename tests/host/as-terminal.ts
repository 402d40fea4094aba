/** Node's arguments that make a child process take its piped input for a terminal's keys. */
export const AS_TERMINAL = [
  '--import',
  'data:text/javascript,Object.assign(process.stdin, { isTTY: true, setRawMode() {} })',
];
