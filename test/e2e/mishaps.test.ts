/** What users and DBAs do to their databases, on real servers. `LIFE` chooses engines. */

import './mishaps/app.ts';
import './mishaps/cassandra.ts';
import './mishaps/etcd.ts';
import './mishaps/kafka.ts';
import './mishaps/mongodb.ts';
import './mishaps/mysql.ts';
import './mishaps/nats.ts';
import './mishaps/postgres.ts';
import './mishaps/redis.ts';
import './mishaps/zookeeper.ts';
