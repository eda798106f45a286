import { memberNames, ownPaths, pvcFor, type Rules, type Template } from '../../sdk/internal/plan.ts';
import { restoreCommand } from './backup/restore.ts';
import type { AppStatus } from './facts.ts';
import { provenAfterMs } from './probes.ts';
import { type AppSpec, appResource, maxMembers } from './resource.ts';
import { volumesFor } from './storage.ts';

export const appRules: Rules<AppSpec, AppStatus> = {
  name: 'app',
  resource: appResource,
  health: (seen) => ({ sets: [{ members: memberNames(seen.pods), needed: 1 }] }),
  isNeverDialled: true,
  firstNumber: 0,
  podFields: ['command', 'ready', 'live', 'startup', 'ports', 'storage.volumes'],
  provenAfterMs,
  mostMembers: maxMembers,
  isGapless: true,
  role: ({ role }) => (role?.ok && role.value.exitCode === 0 && role.value.words) || undefined,
  template: ({
    members,
    image,
    command,
    ports,
    storage,
    ready,
    live,
    startup,
    backup,
    pod = {},
    paused,
  }): Template => ({
    members,
    version: image,
    imageOf: () => image,
    paused,
    ports,
    pod,
    backup,
    // The application protocol is unknown.
    scheme: 'tcp',
    ...(storage && { ...pvcFor(storage), ...volumesFor(storage) }),
    settings: {
      'spec.command': command,
      'spec.ready': ready,
      'spec.live': live,
      'spec.startup': startup,
      'spec.ports': ports,
      'spec.storage.path': storage?.path,
    },
    paths: { ...ownPaths, version: 'spec.image' },
  }),
  process({ spec: { command, ready, live, startup, storage, load }, number }) {
    const dataFolder = storage?.path ?? '/data';
    return {
      ...(command && { command }),
      ...(ready && { readinessProbe: ready }),
      ...(live && { livenessProbe: live }),
      ...(startup && { startupProbe: startup }),
      dataFolder,
      restore: restoreCommand(dataFolder, number, load),
    };
  },
};
