<?php
// PDO with the single keys. pdo_pgsql takes the server's CA from the variables of libpq.
$binding = getenv('BINDING');
$entry = fn($key) => file_get_contents("$binding/$key");
$isMysql = $entry('type') === 'mysql';
$pdo = new PDO(
    ($isMysql ? 'mysql' : 'pgsql') . ":host={$entry('host')};port={$entry('port')};dbname={$entry('database')}",
    $entry('username'),
    $entry('password'),
    $isMysql ? [PDO::MYSQL_ATTR_SSL_CA => "$binding/ca.crt"] : []
);
echo implode(' ', $pdo->query('SELECT name FROM records')->fetchAll(PDO::FETCH_COLUMN)), "\n";
