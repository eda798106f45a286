export interface Credentials {
  server: string;
  proxyUrl?: string | undefined;
  tls: {
    ca?: string | Buffer;
    cert?: string | Buffer;
    key?: string | Buffer;
    servername?: string;
    rejectUnauthorized?: boolean;
  };
  headers: Record<string, string>;
}

/** Throws KUBE_UNREACHABLE if the credentials are temporarily unavailable. */
export type CredentialsSource = () => Promise<Credentials>;
