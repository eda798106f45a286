import { entry, errorsOf } from '../../sdk/plan.ts';

export const { make: natsError } = errorsOf({
  NATS_REFUSED: entry(
    false,
    'the NATS server refused the request',
    "See the server's message. If a stream finds no peers, lower its replica count.",
  ),
  NATS_COPY_BROKEN: entry(
    true,
    'the transfer of a NATS stream was interrupted',
    'Check that the members are healthy. Quorate retries.',
  ),
  NATS_SNAPSHOT_REFUSED: entry(
    false,
    'the NATS server rejected a stream of the backup',
    'Restore with the version, volume size and member count of the original cluster.',
  ),
});
