import { join } from 'node:path';
import type { App } from '../app.ts';
import type { Workplace } from '../workplace.ts';

const file = (name: string): string => join(import.meta.dirname, name);

/** Installing Debian's MediaWiki would bring a web server. So it is only unpacked, and its links are pointed at the copy. */
const unpackMediaWiki = `apt-get download mediawiki mediawiki-classes && for each in *.deb; do dpkg -x "$each" .; done &&
  find usr var -type l -lname '/*' | while read -r link; do ln -sfn "$PWD$(readlink "$link")" "$link"; done`;

async function startMediaWiki(place: Workplace): Promise<(record: string) => Promise<string[]>> {
  const { entry, file: path } = await place.mount('db-wiki-binding');
  const variables = { SSL_CERT_FILE: path('ca.crt') };
  const script = (name: string, ...args: string[]) => [
    ...['php', join(place.packages, `usr/share/mediawiki/maintenance/${name}.php`), ...args],
  ];
  const options = {
    ...{
      dbserver: entry('host'),
      dbname: entry('database'),
      dbuser: entry('username'),
      dbpass: entry('password'),
    },
    ...{ confpath: place.folder, pass: 'of the first user' },
  };
  const flags = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
  await place.run(script('install', ...flags, '--dbssl', 'Wiki', 'Admin'), variables);
  const settings = `--conf=${join(place.folder, 'LocalSettings.php')}`;
  return async (record) => {
    await place.run(script('edit', settings, `Record/${record}`), variables, 'some text');
    const pages = await place.run(
      script('dumpBackup', settings, '--current', '--stub', '--quiet'),
      variables,
    );
    return [...pages.matchAll(/<title>Record\/(\w+)</g)].map(([, name = '']) => name);
  };
}

/** As "Programs that take one URL" in docs/operations/connect.md says. */
export const app: App = {
  packages: {
    debian: [
      'php-cli',
      'php-mysql',
      'php-mbstring',
      'php-xml',
      'php-intl',
      'ruby-activerecord',
      'ruby-mysql2',
    ],
    pip: ['mlflow==3.19.0', 'PyMySQL==1.2.4'],
    build: ['sh', '-c', unpackMediaWiki],
  },
  async start(place) {
    const [ofMlflow, ofRails] = [
      await place.mount('db-mlflow-binding'),
      await place.mount('db-rails-binding'),
    ];
    const programs = [
      await startMediaWiki(place),
      place.converse([place.python, '-P', file('mlflow_experiments.py')], {
        MLFLOW_TRACKING_URI: `${ofMlflow.entry('pymysql-uri')}&ssl_ca=${ofMlflow.file('ca.crt')}`,
        MLFLOW_DISABLE_TELEMETRY: 'true',
      }),
      place.converse(['ruby', file('rails_posts.rb')], {
        DATABASE_URL: `${ofRails.entry('rails-uri')}&sslca=${ofRails.file('ca.crt')}`,
      }),
    ];
    return async (record) => {
      const lists = await Promise.all(programs.map((work) => work(record)));
      return lists.reduce((all, some) => all.filter((each) => some.includes(each)));
    };
  },
};
