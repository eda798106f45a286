import { clientServiceName, type MemberProcess, script, withVariables } from '../../../sdk/internal/plan.ts';
import { tlsPorts } from './start.ts';

/** Lets `kubectl exec` run Kafka's tools without TLS settings or a login, see client.sh. */

export const javaHome = '/etc/kafka-client';

const client = script('libs/engines/kafka/pod/client.sh');

/** `host` leads to a broker. */
export const clientWrapper = (
  name: string,
  namespace: string,
  host: string,
): Pick<MemberProcess, 'wrapper'> => ({
  wrapper: {
    paths: [`${javaHome}/bin/java`],
    script: withVariables(
      { service: clientServiceName(name), namespace, tls_address: `${host}:${tlsPorts.client}` },
      client,
    ),
  },
});
