/**
 * Where the sandbox gets a database's binaries: Debian packages or downloads. `quorate up` and the tests build sandbox
 * images from them.
 */
export interface Servers {
  /** The last part of the name that its images have, e.g. `mirror` of `docker.io/library/mirror`. */
  image: string;
  /** Set if the images are not in Docker's official library. */
  repository?: string;
  /** Debian packages of the server and client, or of its runtime. */
  packages: string[];
  /** As `packages`, if the package names include the version. */
  packagesOf?(version: string): string[];
  /** The Debian releases that ship the packages, by database version. */
  releases: Record<string, string>;
  /** For a database that Debian does not package. */
  downloads?: Downloads;
  /** Prints the version of the server or its runtime. */
  versionCommand?: [string, ...string[]];
  /** Environment variables that override a binary on PATH: variable → program. */
  variables?: Record<string, string>;
  /** The uid to run as, if the server refuses to run as root. */
  user?: number;
  /**
   * Wrappers that shadow binaries in a sandbox container. Sandbox pods share the host's network, so 127.0.0.1 is not
   * the pod.
   */
  scripts: string[];
}

export interface Downloads {
  /** Checksum files in `sha256sum` format with URLs, by version, oldest first. Examples use the last. */
  lists: Record<string, string>;
  /** Container mounts. Relative sources are in the download folder. */
  folders(version: string): Record<string, string>;
}
