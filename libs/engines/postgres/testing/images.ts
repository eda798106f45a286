import { defaultPath, type ImageRecipe } from '../../../members/testing/image-recipe.ts';
import { servers } from '../local-programs.ts';
import { pooler } from '../pooler/spec.ts';

/** docker.io/library/postgres. */
function imageOf(version: string, release: string, isInGate: boolean): ImageRecipe {
  const [major] = version.split('.');
  const data = Number(major) < 18 ? '/var/lib/postgresql/data' : `/var/lib/postgresql/${major}/docker`;
  return {
    reference: `docker.io/library/postgres:${version}`,
    isInGate,
    debian: { release, packages: [`postgresql-${major}`, 'gosu', 'libnss-wrapper', 'locales'], version },
    account: { name: 'postgres', id: 999, home: '/var/lib/postgresql' },
    setup: [
      'mv /usr/sbin/gosu /usr/local/bin/',
      'localedef -i en_US -f UTF-8 en_US.UTF-8',
      `install -d -o postgres -g postgres -m 1777 /var/lib/postgresql ${data}`,
      'install -d -o postgres -g postgres -m 3777 /var/run/postgresql',
      // JIT compilation is half of the image. Without its library the server just does not use it.
      'rm -rf /usr/lib/*/libLLVM* /usr/lib/*/libz3* /usr/lib/postgresql/*/lib/llvmjit* /usr/lib/postgresql/*/lib/bitcode',
    ],
    config: {
      Env: [
        `PATH=${defaultPath}:/usr/lib/postgresql/${major}/bin`,
        'LANG=en_US.utf8',
        `PG_MAJOR=${major}`,
        `PGDATA=${data}`,
      ],
      Cmd: ['postgres'],
      Volumes: { [Number(major) < 18 ? data : '/var/lib/postgresql']: {} },
      StopSignal: 'SIGINT',
    },
  };
}

export const images: ImageRecipe[] = Object.entries(servers.releases).map(([version, release], index, all) =>
  imageOf(version, release, index === all.length - 1),
);

export const currentImages: ImageRecipe[] = [imageOf('18.6', 'forky', false)];

/** CloudNativePG's image has the program in /usr/bin. */
export const poolerImage: ImageRecipe = {
  reference: pooler.parse({}).image,
  isInGate: true,
  debian: { release: 'trixie', packages: ['pgbouncer'] },
  account: { name: 'pgbouncer', id: 998, home: '/' },
  setup: ['mv /usr/sbin/pgbouncer /usr/bin/'],
  config: { User: 'pgbouncer', Env: [`PATH=${defaultPath}`] },
};
