import type { Connection, Connect as ConnectTo } from '../../../members/runtime.ts';
import { type ControllerFact, isMoving, type MemberFact, type Partition } from '../facts.ts';
import { ports, tlsPorts } from '../pod/start.ts';
import { type Move, throttledCopies } from '../reassignment.ts';
import type { Listener } from '../tls.ts';
import type { Topic, TopicsChange, TopicsFact } from '../topics.ts';
import { isClosed, speakTo } from './connection.ts';
import { brokersOf, featuresOf, least, ofAll, ofBroker, partitionsOf, quorumOf, rates } from './queries.ts';
import { isRefusal } from './refusals.ts';
import { requestsOf, timeoutMs } from './requests.ts';
import { changeTopics, ofTopic, readTopics, set } from './topics.ts';
import { type UserKeeper, userKeeper } from './users.ts';

/** What is asked of one member, and told to all through it. Votes are a matter of the controller that leads, and all else of a broker. */
export interface KafkaMember extends Connection<MemberFact> {
  /** Gives the controller a vote that listens there. */
  addVoter(voter: Voter, listeners: Listener[]): Promise<void>;
  /** Has all others find it there. `epoch`: that of the leader. */
  updateVoter(voter: Voter, listeners: Listener[], epoch: number): Promise<void>;
  removeVoter(voter: Voter): Promise<void>;
  /** Has it count these members no more for the features that all know. They will never be there again. */
  forget(gone: number[]): Promise<void>;
  partitions(): Promise<Partition[]>;
  /** Begins to move them, with so many bytes a second at most for each member. */
  move(moves: Move[], bytesPerSecond: number): Promise<void>;
  /** Lets partitions that are on their way stay where they were. */
  cancelMoves(): Promise<void>;
  /** Limits what moves already to so many bytes a second. */
  limit(bytesPerSecond: number): Promise<void>;
  /** Has all partitions take writes while so many copies are in sync, unless their topics say otherwise. */
  setLeastInSync(copies: number): Promise<void>;
  /** These of them that there are. */
  topics(asked: Topic[]): Promise<TopicsFact>;
  changeTopics(change: TopicsChange): Promise<void>;
  users: UserKeeper;
  /** Takes the limit off again. */
  endThrottle(): Promise<void>;
  /** Lets all use what all know. `gone`: the numbers of members that will never be there again. */
  raiseFeatures(gone: number[]): Promise<void>;
}

export type Voter = Pick<ControllerFact, 'number' | 'directory'>;
export type Connect = ConnectTo<KafkaMember>;

/** Numbers of Kafka's protocol. */
const remove = 1 as const;
const ofControllers = 2;

const lists = ['leader.replication.throttled.replicas', 'follower.replication.throttled.replicas'];

const setForAll = (names: string[], value: number) => ({
  resourceType: ofBroker,
  resourceName: ofAll,
  configs: names.map((name) => ({ name, configOperation: set, value: String(value) })),
});

/** Of a member that has only the other part. */
function noSuchPart(error: unknown): null {
  if (isClosed(error)) return null;
  throw error;
}

export const connectKafka: Connect = (ip, signal, { tls } = {}) => {
  const here = tls ? tlsPorts : ports;
  const at = speakTo(ip, signal, tls);

  return {
    async look() {
      const quorum = await at(here.controller, quorumOf).catch(noSuchPart);
      if (quorum === null) return { role: 'broker', ofBrokers: await at(here.client, brokersOf) };
      if (quorum) {
        const ofBrokers = await at(here.client, brokersOf).catch(noSuchPart);
        return { role: 'leader', quorum, ...(ofBrokers && { ofBrokers }) };
      }
      await at(here.client, (connection, kafka) =>
        kafka.metadataV12.api.async(connection, [], false, false),
      ).catch(noSuchPart);
      return { role: 'follower' };
    },
    // A member passes them on to who led when it last asked, so the leader itself is told.
    addVoter: (voter, listeners) =>
      at(here.controller, (connection, kafka) =>
        requestsOf(kafka).addVoter.async(connection, voter, listeners),
      ),
    updateVoter: (voter, listeners, epoch) =>
      at(here.controller, async (connection, kafka) => {
        const { clusterId } = await kafka.describeClusterV1.api.async(connection, false, ofControllers);
        await requestsOf(kafka).updateVoter.async(connection, voter, listeners, { clusterId, epoch });
      }),
    removeVoter: (voter) =>
      at(here.controller, (connection, kafka) => requestsOf(kafka).removeVoter.async(connection, voter)),
    // Kafka keeps what those said who are gone, and uses nothing that they did not know. It lists none that has only said where it
    // listens for others, with TLS or without.
    forget: (gone) =>
      at(here.controller, async (connection, kafka) => {
        const { known } = await featuresOf(connection, kafka);
        for (const number of gone)
          await requestsOf(kafka).registerController.async(connection, number, known);
      }),
    partitions: () =>
      at(here.client, async (connection, kafka) => (await partitionsOf(connection, kafka)).partitions),
    move: (moves, bytesPerSecond) =>
      at(here.client, async (connection, kafka) => {
        const limits = [
          setForAll(rates, bytesPerSecond),
          ...[...throttledCopies(moves)].map(([topic, { senders, receivers }]) => ({
            resourceType: ofTopic,
            resourceName: topic,
            configs: lists.map((name, index) => ({
              name,
              configOperation: set,
              value: index === 0 ? senders : receivers,
            })),
          })),
        ];
        await kafka.incrementalAlterConfigsV1.api.async(connection, limits, false);
        const topics = [...Map.groupBy(moves, ({ topic }) => topic)].map(([name, some]) => ({
          name,
          partitions: some.map(({ index, after }) => ({ partitionIndex: index, replicas: after })),
        }));
        await kafka.alterPartitionReassignmentsV0.api.async(connection, timeoutMs, true, topics);
      }),
    cancelMoves: () =>
      at(here.client, async (connection, kafka) => {
        const moving = (await partitionsOf(connection, kafka)).partitions.filter(isMoving);
        const topics = [...Map.groupBy(moving, ({ topic }) => topic)].map(([name, some]) => ({
          name,
          partitions: some.map(({ index }) => ({ partitionIndex: index, replicas: null })),
        }));
        await kafka.alterPartitionReassignmentsV0.api
          .async(connection, timeoutMs, true, topics)
          .catch((error: unknown) => {
            // It has arrived meanwhile.
            if (!isRefusal(error, 'NO_REASSIGNMENT_IN_PROGRESS')) throw error;
          });
      }),
    limit: (bytesPerSecond) =>
      at(here.client, async (connection, kafka) => {
        await kafka.incrementalAlterConfigsV1.api.async(
          connection,
          [setForAll(rates, bytesPerSecond)],
          false,
        );
      }),
    setLeastInSync: (copies) =>
      at(here.client, async (connection, kafka) => {
        await kafka.incrementalAlterConfigsV1.api.async(connection, [setForAll([least], copies)], false);
      }),
    topics: (asked) =>
      at(here.client, async (connection, kafka) => {
        const { partitions } = await partitionsOf(connection, kafka);
        const all = Map.groupBy(partitions, ({ topic }) => topic);
        const counts = new Map([...all].map(([topic, some]) => [topic, some.length]));
        return readTopics(connection, kafka, asked, counts);
      }),
    changeTopics: (change) => at(here.client, (connection, kafka) => changeTopics(connection, kafka, change)),
    users: userKeeper((use) => at(here.client, use)),
    endThrottle: () =>
      at(here.client, async (connection, kafka) => {
        const { partitions } = await partitionsOf(connection, kafka);
        const topics = [...new Set(partitions.map(({ topic }) => topic))];
        const off =
          (resourceType: typeof ofTopic | typeof ofBroker, names: string[]) => (resourceName: string) => ({
            resourceType,
            resourceName,
            configs: names.map((name) => ({ name, configOperation: remove, value: null })),
          });
        // The rates last: by these it is seen that there is something to take off.
        for (const some of [topics.map(off(ofTopic, lists)), [off(ofBroker, rates)(ofAll)]])
          await kafka.incrementalAlterConfigsV1.api.async(connection, some, false);
      }),
    raiseFeatures: (gone) =>
      at(here.client, async (connection, kafka) => {
        const features = await featuresOf(connection, kafka);
        for (const number of gone)
          await kafka.unregisterBrokerV0.api.async(connection, number).catch((error: unknown) => {
            if (!isRefusal(error, 'BROKER_ID_NOT_REGISTERED')) throw error;
          });
        const updates = Object.entries(features.held).map(([feature, [, known]]) => ({
          feature,
          maxVersionLevel: known,
          upgradeType: kafka.FeatureUpgradeTypes.UPGRADE,
        }));
        await kafka.updateFeaturesV1.api.async(connection, timeoutMs, updates, false);
      }),
  };
};
