/** The plaintext port. Closed when TLS is required. */
export const clientPort = 6379;
/** Used by clients and replicas. */
export const tlsPort = 6380;
/** The cluster bus port. Set explicitly, so that enabling TLS does not change it. */
export const busPort = 16_379;
/** With `spec.sentinel`. It takes both plaintext and TLS. */
export const sentinelPort = 26_379;

export const portFor = (isSecure: boolean): number => (isSecure ? tlsPort : clientPort);
