import { entry, errorsOf } from '../../sdk/plan.ts';

export const { make: zookeeperError, is: isZookeeperError } = errorsOf({
  ZOOKEEPER_UNREACHABLE: entry(
    true,
    'the ZooKeeper server is unreachable',
    'Check that the member is running and its port is reachable. Quorate retries.',
  ),
  ZOOKEEPER_LEADERLESS: entry(
    true,
    'the ZooKeeper server has no quorum',
    'Wait for the election, or bring the missing members back.',
  ),
  ZOOKEEPER_REFUSED: entry(false, 'the ZooKeeper server refused the request', "See ZooKeeper's message."),
  ZOOKEEPER_TOO_OLD: entry(
    false,
    'this ZooKeeper version does not support online snapshots',
    'Upgrade to 3.9.4 or later, then take the backup.',
  ),
});
