/** The port and the replica set name both appear in client URIs. */
export const clientPort = 27017;
export const setName = 'rs0';
