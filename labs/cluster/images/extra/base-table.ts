/*
 * The release of each distribution that a server's image was built on. An entry such as
 * `1.25.1=12` holds from that version of the server until the next entry. Where a tag was rebuilt
 * on a newer release, the table has one of them.
 *
 * Sources: the Dockerfiles' history in nginx/docker-nginx, docker-library/httpd,
 * docker-library/mysql and redis/docker-library-redis
 */
export interface ServerBases {
  readonly debian: string;
  readonly alpine?: string;
  readonly oracle?: string;
}

export const serverBases: Readonly<Record<string, ServerBases>> = {
  nginx: {
    debian: `1.7.0=7 1.8.1=8 1.11.13=9 1.16.0=10 1.17.0=9 1.17.1=10 1.20.1=11 1.21.0=10 1.21.3=11
      1.25.1=12 1.28.1=13 1.29.0=12 1.29.1=13`,
    alpine: `1.7.0=3.3 1.10.1=3.4 1.11.0=3.3 1.11.1=3.4 1.11.13=3.5 1.12.2=3.7 1.13.0=3.5
      1.13.8=3.7 1.14.0=3.8 1.14.2=3.9 1.15.0=3.7 1.15.4=3.8 1.15.8=3.9 1.16.0=3.10 1.17.0=3.9
      1.17.1=3.10 1.17.10=3.11 1.19.2=3.12 1.19.6=3.13 1.20.1=3.14 1.21.0=3.13 1.21.1=3.14
      1.21.4=3.15 1.21.6=3.16 1.22.1=3.17 1.23.0=3.16 1.23.2=3.17 1.24.0=3.19 1.25.0=3.17
      1.25.1=3.18 1.25.5=3.19 1.26.2=3.20 1.26.3=3.21 1.27.0=3.19 1.27.1=3.20 1.27.3=3.21
      1.28.1=3.23 1.29.0=3.22 1.29.4=3.23`,
  },
  httpd: {
    debian: '2.4.0=8 2.4.35=9 2.4.39=10 2.4.51=11 2.4.57=12 2.4.65=13',
    alpine: `2.4.0=3.4 2.4.25=3.6 2.4.33=3.7 2.4.37=3.8 2.4.38=3.9 2.4.39=3.10 2.4.41=3.11
      2.4.43=3.12 2.4.46=3.13 2.4.48=3.14 2.4.51=3.15 2.4.53=3.16 2.4.54=3.17 2.4.57=3.18
      2.4.58=3.19 2.4.59=3.20 2.4.62=3.21 2.4.63=3.22 2.4.66=3.23`,
  },
  redis: {
    debian: '5.0.0=11 6.2.0=12',
    alpine: '5.0.0=3.16 6.2.0=3.21 7.0.0=3.20 7.2.0=3.21 8.2.0=3.22',
  },
  mysql: {
    debian: '8.0.0=8 8.0.3=9 8.0.19=10 8.0.29=11 8.0.36=12',
    oracle: '5.7.0=7 8.0.0=8 8.0.37=9 8.1.0=8 8.4.0=9',
  },
};
