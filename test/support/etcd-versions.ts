import { servers } from '../../libs/engines/etcd/local-programs.ts';

/** The etcd that tests begin with, and the one that they upgrade to. */
export const [olderVersion = '', newerVersion = ''] = Object.keys(servers.releases);
