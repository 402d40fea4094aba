/** A log message and its delay after the previous one. */
export type LogLine = readonly [pauseMs: number, words: string];

/**
 * The entrypoint script's first log lines. One repeats, because the script re-executes itself as
 * the `mysql` user.
 */
export const entrypointLines: readonly LogLine[] = [
  [100, 'Entrypoint script for MySQL Server VERSION-1.el9 started.'],
  [150, "Switching to dedicated user 'mysql'"],
  [100, 'Entrypoint script for MySQL Server VERSION-1.el9 started.'],
];

/** Messages and timings from a first start of MySQL 9.6.0. */
export const firstStartLines: readonly LogLine[] = [
  [600, 'Initializing database files'],
  [90, '0 [System] [MY-015017] [Server] MySQL Server Initialization - start.'],
  [
    1,
    '0 [System] [MY-013169] [Server] /usr/sbin/mysqld (mysqld VERSION) initializing of server in progress as process 80',
  ],
  [7, '1 [System] [MY-013576] [InnoDB] InnoDB initialization has started.'],
  [263, '1 [System] [MY-013577] [InnoDB] InnoDB initialization has ended.'],
  [
    992,
    '6 [Warning] [MY-010453] [Server] root@localhost is created with an empty password ! Please consider switching off the --initialize-insecure option.',
  ],
  [1_707, '0 [System] [MY-015018] [Server] MySQL Server Initialization - end.'],
  [20, 'Database files initialized'],
  [5, 'Starting temporary server'],
  ...startOf('process 117', 'Socket: /var/run/mysqld/mysqlx.sock', 0),
];

/** Logged once the temporary server is up. It listens only on the Unix socket. */
export const temporaryServerStartLines: readonly LogLine[] = [[20, 'Temporary server started.']];

/** The time spent loading the time zone tables, the slowest step of initialization. */
export const TIME_ZONE_LOAD_MS = 1_900;

export const temporaryServerStopLines: readonly LogLine[] = [
  [0, 'Stopping temporary server'],
  [
    30,
    '11 [System] [MY-013172] [Server] Received SHUTDOWN from user root. Shutting down mysqld (Version: VERSION).',
  ],
  ...endOf(1_481),
  [20, 'Temporary server stopped'],
  [5, 'MySQL init process done. Ready for start up.'],
];

/** The startup of the permanent server, which starts listening at the last line. */
export const startupLines = startOf(
  'process 1',
  "Bind-address: '::' port: 33060, socket: /var/run/mysqld/mysqlx.sock",
  3306,
);

export const shutdownLines: readonly LogLine[] = [
  [
    1,
    '0 [System] [MY-013172] [Server] Received SHUTDOWN from user <via user signal>. Shutting down mysqld (Version: VERSION).',
  ],
  ...endOf(900),
];

function startOf(name: string, plugin: string, port: number): readonly LogLine[] {
  return [
    [500, '0 [System] [MY-015015] [Server] MySQL Server - start.'],
    [239, `0 [System] [MY-010116] [Server] /usr/sbin/mysqld (mysqld VERSION) starting as ${name}`],
    [9, '1 [System] [MY-013576] [InnoDB] InnoDB initialization has started.'],
    [183, '1 [System] [MY-013577] [InnoDB] InnoDB initialization has ended.'],
    [212, '0 [Warning] [MY-010068] [Server] CA certificate ca.pem is self signed.'],
    [
      0,
      '0 [System] [MY-013602] [Server] Channel mysql_main configured to support TLS. Encrypted connections are now supported for this channel.',
    ],
    [
      3,
      "0 [Warning] [MY-011810] [Server] Insecure configuration for --pid-file: Location '/var/run/mysqld' in the path is accessible to all OS users. Consider choosing a different directory.",
    ],
    [16, `0 [System] [MY-011323] [Server] X Plugin ready for connections. ${plugin}`],
    [
      0,
      `0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: 'VERSION'  socket: '/var/run/mysqld/mysqld.sock'  port: ${port}  MySQL Community Server - GPL.`,
    ],
  ];
}

function endOf(pauseMs: number): readonly LogLine[] {
  return [
    [
      pauseMs,
      '0 [System] [MY-010910] [Server] /usr/sbin/mysqld: Shutdown complete (mysqld VERSION)  MySQL Community Server - GPL.',
    ],
    [0, '0 [System] [MY-015016] [Server] MySQL Server - end.'],
  ];
}
