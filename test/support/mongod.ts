/**
 * Stops the mongod that a failed restore script has left. With an empty lock file, `--shutdown` sends SIGTERM to a random process.
 */
export const stopMongodOnExit = `trap '[ ! -s "\${data:-}/mongod.lock" ] || mongod --dbpath $data --shutdown >/dev/null 2>&1 || true' EXIT`;
