/** How `quorate shell` starts a database's own client. The first of these ways that applies is used. */
export interface Shell {
  /**
   * Runs in a member's container, with the user's arguments. It finds the login in DB_HOST, DB_PORT, DB_USER,
   * DB_PASSWORD, DB_NAME and DB_URI, and with TLS the CA's file in DB_CA. DB_MEMBER is set if the user chose a member.
   * Those that do not apply are empty. DB_DIR is a private directory that is deleted afterwards.
   */
  script?: string;
  /** For an image without `sh`: the client in it. It cannot be given a password. */
  command?: string[];
  /** A client on the user's machine. It reaches the member through a port-forward. */
  local?: { program: string; variables(login: LocalLogin): Record<string, string | undefined> };
}

export interface LocalLogin {
  /** As `host:port`. */
  address: string;
  user: string | undefined;
  password: string | undefined;
  /** Set with TLS. */
  caFile: string | undefined;
}
