import { QuorateError } from '../errors/catalogue.ts';

/** Every stored format has a version. Data without one is of version 1. docs/reference/compatibility.md lists the formats. */

/**
 * On a custom resource or an object that it owns: the version of all that Quorate stores for it, in annotations, in volumes and inside
 * the database. A release that changes any of these in a way that this one would misread must raise it.
 */
export const formatAnnotation = 'quorate.io/format';
export const stateFormat = 1;

/** Throws FORMAT_NEWER if a later release wrote `what`. Call it before anything else of the data is read. */
export function refuseNewer(what: string, found: unknown, newest: number): void {
  if (Number(found) > newest)
    throw new QuorateError('FORMAT_NEWER', `${what} has format ${found}; this version reads up to ${newest}`);
}
