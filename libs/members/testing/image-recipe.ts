import type { Downloads } from '../../reconciler/local-programs.ts';

/**
 * How to build a stand-in for an official container image without a registry. It matches the original in what Quorate depends on:
 * user, shell, programs, paths and environment. test/images builds it.
 */
export interface ImageRecipe {
  /** The name of the official image, with registry and tag. */
  reference: string;
  /** The smoke test of `.ci/run` needs it. Only the release tests need the others. */
  isInGate?: boolean;
  /** `version`: the build fails unless the first package has it. */
  debian: { release: string; packages: string[]; version?: string };
  /** For a server that Debian does not have. */
  download?: { image: string; downloads: Downloads; version: string };
  /** Path in the image → source. A relative source is inside the download. */
  copy?: Record<string, string>;
  /** Path in the image → a C file that is compiled to a shared library there. */
  libraries?: Record<string, string>;
  /** Path in the image → `package@version` of a Go program that is compiled there. */
  go?: Record<string, string>;
  /** The account that the official image creates, with a group of the same name and id. */
  account?: { name: string; id: number; home: string };
  /** Shell commands that run as root inside the image, while it still has Debian's tools. */
  setup?: string[];
  /**
   * What replaces Debian's tools: all of BusyBox, as in Alpine; or these BusyBox applets alone, as in a distroless image. Programs
   * outside /usr/bin and /usr/sbin stay.
   */
  busybox?: 'all' | string[];
  config: ImageConfig;
}

/** The `config` of an OCI image. */
export interface ImageConfig {
  User?: string;
  Env: string[];
  WorkingDir?: string;
  Entrypoint?: string[];
  Cmd?: string[];
  Volumes?: Record<string, object>;
  StopSignal?: string;
}

export const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** The Temurin images have Java here, and not in /usr/bin. */
export const javaHome = '/opt/java/openjdk';
export const javaPackage = 'openjdk-17-jre-headless';
export const linkJava = `mkdir -p /opt/java && ln -s /usr/lib/jvm/java-17-openjdk-* ${javaHome}`;

/** Removes every program from /usr/local/bin except these. A conda package brings many that the official image lacks. */
export const keepInLocalBin = (...programs: string[]): string =>
  `find /usr/local/bin -mindepth 1 ${programs.map((name) => `! -name ${name}`).join(' ')} -delete`;
