/** The port and the replica set name both appear in client URIs. */
export const clientPort = 27017;
export const setName = 'rs0';

/** The role label, and the ending of the Service, of `spec.primaryService`. */
export const primaryRole = 'primary';
