/** What the application has in its configuration. */
export interface Login {
  host: string;
  port: number;
  username?: string;
  password?: string;
  database?: string;
  /** The address is that of a Sentinel, which has the same password. */
  masterName?: string;
}

/** The database's usual driver, with its default settings. */
export type OpenClient = (login: Login) => {
  /** Stores a key, and succeeds if it is there already. The chart has created what that needs. */
  write(key: string): Promise<unknown>;
  keys(): Promise<string[]>;
};
