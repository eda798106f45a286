import type { ClientWrapper } from '../rules.ts';

/**
 * Puts an engine's wrapper of its client into the member's container, and into no other. Pure.
 *
 * The script comes from an annotation, because the root file system may be read-only, and the data volume `noexec`.
 */

/** On a pod: the text of the script. */
export const wrapperAnnotation = 'quorate.io/client-wrapper';

export interface WrapperParts {
  annotations: Record<string, string>;
  mounts: object[];
  volumes: object[];
}

const name = 'client-wrapper';

export function wrapperParts(wrapper: ClientWrapper | undefined): WrapperParts {
  if (!wrapper) return { annotations: {}, mounts: [], volumes: [] };
  const fieldRef = { fieldPath: `metadata.annotations['${wrapperAnnotation}']` };
  return {
    annotations: { [wrapperAnnotation]: `#!/bin/sh\n${wrapper.script}\n` },
    // Single files, so that they hide nothing of the image.
    mounts: wrapper.paths.map((mountPath) => ({ name, mountPath, subPath: name, readOnly: true })),
    volumes: [{ name, downwardAPI: { items: [{ path: name, fieldRef, mode: 0o555 }] } }],
  };
}
