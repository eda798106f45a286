/**
 * Where the programs of a database come from on a machine that pulls no images: the packages of Debian that hold them, or what is
 * downloaded. `quorate up` and the tests make images for the sandbox of them.
 */
export interface Servers {
  /** The last part of the name that its images have, e.g. `mirror` of `docker.io/library/mirror`. */
  image: string;
  /** Where these are, if not in Docker's own library. */
  repository?: string;
  /** Debian's packages of the server and of its client, or of what it runs on. */
  packages: string[];
  /** The same for one version, where their names tell it. */
  packagesOf?(version: string): string[];
  /** The releases of Debian that have them, by the version that each has. */
  releases: Record<string, string>;
  /** Where no release of Debian has it. */
  downloads?: Downloads;
  /** What prints the version of the server, or of what it runs on. */
  versionCommand?: [string, ...string[]];
  /** Environment variables that name the file of a program in place of the one on PATH: variable → program. */
  variables?: Record<string, string>;
  /** The id of the user that it runs as, where it refuses to be root. */
  user?: number;
  /**
   * Scripts that a container of the sandbox finds before the programs of the same names. Elsewhere a pod has a network of
   * its own, and a client finds the pod's server at 127.0.0.1; here that is the machine.
   */
  scripts: string[];
}

export interface Downloads {
  /** By version, the older first: the file that lists them as `sha256sum` does, with their addresses. The last is that of examples. */
  lists: Record<string, string>;
  /** What a container finds where: in the folder of the downloads, unless the path is absolute. */
  folders(version: string): Record<string, string>;
}
