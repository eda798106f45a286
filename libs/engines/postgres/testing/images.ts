import { defaultPath, type ImageRecipe } from '../../../members/testing/image-recipe.ts';
import { servers } from '../servers.ts';

/** docker.io/library/postgres. */
export const images: ImageRecipe[] = Object.entries(servers.releases).map(
  ([version, release], index, all) => {
    const [major] = version.split('.');
    const data = '/var/lib/postgresql/data';
    return {
      reference: `docker.io/library/postgres:${version}`,
      isInGate: index === all.length - 1,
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
        Volumes: { [data]: {} },
        StopSignal: 'SIGINT',
      },
    };
  },
);
