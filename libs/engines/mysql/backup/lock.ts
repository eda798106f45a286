/**
 * Backups of one server take turns. A dump's FLUSH TABLES would wait for another dump's SELECT, and its read lock for DDL that waits for
 * another backup. Clients' writes would queue behind both.
 */
export const awaitOtherBackups = "DO GET_LOCK('quorate.backup', -1)";
