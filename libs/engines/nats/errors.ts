import { entry, errorsOf } from '../../errors/catalogue.ts';

/** The errors of NATS servers. */
export const { make: natsError } = errorsOf({
  NATS_REFUSED: entry(
    false,
    'the NATS server refused the request',
    'Read the reason. A stream finds no peers where it has more replicas than there would be members: give it fewer.',
  ),
  NATS_COPY_BROKEN: entry(
    true,
    'a stream of NATS was not copied to its end',
    'See that the members are well; Quorate tries again.',
  ),
  NATS_SNAPSHOT_REFUSED: entry(
    false,
    'the NATS server does not take a stream of the backup',
    'Read the reason. Restore with the version, the size of volumes and the number of members that the backup was made with.',
  ),
});
