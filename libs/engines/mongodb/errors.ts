import { entry, errorsOf } from '../../errors/catalogue.ts';

/** The errors of MongoDB's servers. */
const entries = {
  MONGODB_UNREACHABLE: entry(
    true,
    'the MongoDB server did not answer',
    'Check that the member runs and that its port can be reached; Quorate keeps trying.',
  ),
  MONGODB_BUSY: entry(
    true,
    'the MongoDB server cannot do it yet',
    'Nothing: Quorate looks again, and tries it where it is still to be done.',
  ),
  MONGODB_LOGIN_REFUSED: entry(
    true,
    'the MongoDB member refused the key of its replica set',
    'Check that the Secret <name>-password is as Quorate made it.',
  ),
  MONGODB_REFUSED: entry(
    false,
    'the MongoDB server refused the request',
    "Read the reason, which is MongoDB's own message.",
  ),
};

export const { make: mongoError, is: isMongoError } = errorsOf(entries);
