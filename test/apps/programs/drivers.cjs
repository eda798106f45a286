const { readFileSync } = require('node:fs');
const { Sequelize } = require('sequelize');

const entry = (key) => readFileSync(`${process.env.BINDING}/${key}`, 'utf8');
const [isMysql, uri, options] = [
  entry('type') === 'mysql',
  entry('base-uri'),
  JSON.parse(entry('node-options')),
];
const connection = { [isMysql ? 'uri' : 'connectionString']: uri, ...options };
const select = 'SELECT name FROM records';
const print = (rows) => console.log(...rows.map(({ name }) => name));

async function rowsBy(settings) {
  if (isMysql) return (await require('mysql2/promise').createPool(settings).query(select))[0];
  return (await new (require('pg').Pool)(settings).query(select)).rows;
}

async function main() {
  const knex = require('knex')({ client: isMysql ? 'mysql2' : 'pg', connection });
  await knex('records').insert({ name: process.argv[2] }).onConflict('name').ignore();
  print(await knex('records'));
  print(await rowsBy(connection));
  if (!isMysql)
    print(
      await rowsBy({ ...connection, connectionString: uri.replace(entry('host'), entry('pooler-host')) }),
    );
  if (isMysql) print(await rowsBy(entry('mysql2-uri')));
  // tls.allowPlaintext
  print(await rowsBy({ ...connection, ssl: undefined }));
  print(
    await new Sequelize(uri, { dialectOptions: options, logging: false }).query(select, { type: 'SELECT' }),
  );
  process.exit();
}

void main();
