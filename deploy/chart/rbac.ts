import { presetResource } from '../../libs/controllers/preset/resource.ts';
import { type ResourceType, resourceTypes } from '../../libs/kube/object.ts';
import { backupResource } from '../../libs/members/backup/backup-resource.ts';
import { restoreResource } from '../../libs/members/backup/restore-resource.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import { definitionsOf } from '../../libs/reconciler/definitions.ts';

/**
 * The RBAC rules that follow from the list of engines, as chart templates. Each service's other rules are in its own
 * template.
 */

interface Rule {
  apiGroup: string;
  resources: string[];
  verbs: string[];
  resourceNames?: string[];
  why?: string;
}

/** Groups by API group, in order of first appearance. */
function grouped(types: { group: string; plural: string }[]): [group: string, plurals: string[]][] {
  const groups = [...new Set(types.map(({ group }) => group))];
  return groups.map((group) => [
    group,
    [...new Set(types.filter((type) => type.group === group).map(({ plural }) => plural))],
  ]);
}

const rulesFor = (
  types: { group: string; plural: string }[],
  verbs: string[],
  part = '',
  why?: string,
): Rule[] =>
  grouped(types).map(([apiGroup, plurals]) => ({
    apiGroup,
    resources: plurals.map((plural) => `${plural}${part}`),
    verbs,
    ...(why !== undefined && { why }),
  }));

const textOf = ({ apiGroup, resources, verbs, resourceNames, why }: Rule): string =>
  [
    ...(why === undefined ? [] : [`# ${why}`]),
    `- apiGroups: [${apiGroup || '""'}]`,
    `  resources: [${resources.join(', ')}]`,
    ...(resourceNames === undefined ? [] : [`  resourceNames: [${resourceNames.join(', ')}]`]),
    `  verbs: [${verbs.join(', ')}]`,
  ].join('\n');

const reading = ['get', 'list', 'watch'];
const writing = ['create', 'delete', 'deletecollection', 'patch', 'update'];
const scaling = ['get', 'patch', 'update'];

/** The kind of each engine in the value `engines`. */
const outside = [{ group: '{{ .group }}', plural: '{{ .plural }}' }];

/** The rules for those kinds, by template name. */
const outsideRules: Record<string, Rule[]> = {
  'view.engineRules': rulesFor(outside, reading),
  'edit.engineRules': [...rulesFor(outside, writing), ...rulesFor(outside, scaling, '/scale')],
  'watcher.engineRules': rulesFor(outside, ['list', 'watch']),
  'watcher.definitionRules': [
    {
      apiGroup: 'apiextensions.k8s.io',
      resources: ['customresourcedefinitions'],
      verbs: ['get'],
      resourceNames: ['{{ .plural }}.{{ .group }}'],
    },
  ],
  'worker.engineRules': [
    ...rulesFor(outside, ['create', 'get', 'list', 'patch']),
    ...rulesFor(outside, ['update'], '/finalizers'),
  ],
  'console.engineRules': rulesFor(outside, ['list', 'watch']),
  'observer.engineRules': [...rulesFor(outside, ['get']), ...rulesFor(outside, ['patch'], '/status')],
};

const template = (name: string, rules: Rule[]): string =>
  [
    ...[`{{- define "quorate.${name}" }}`, ...rules.map(textOf)],
    ...['{{- range .Values.engines }}', ...(outsideRules[name] ?? []).map(textOf), '{{- end }}'],
    '{{- end }}\n',
  ].join('\n');

export function rightsTemplates(engines: readonly Engine[]): string {
  const kinds = engines.map(({ resource }) => resource);
  const shown = [
    ...engines.filter(({ roles }) => roles !== undefined).map(({ resource }) => resource),
    backupResource,
    restoreResource,
  ];
  const clusters = engines
    .filter(({ roles }) => roles !== undefined)
    .map(({ resource: { group, plural, kind, protections = [] } }) => ({
      ...{ group, plural, kind },
      // The policies must ask these kinds for what the others get by default.
      lacksLogin: protections.some(({ name, isOffByDefault }) => name === 'login' && isOffByDefault),
      admitsPlaintext: protections.some(
        (each) => each.name === 'tls' && Object(each.defaultValue({})).allowPlaintext,
      ),
    }));
  const made = [...engines.flatMap(({ creates = [] }) => creates), backupResource, restoreResource];
  const owned: ResourceType[] = engines.flatMap((engine) => engine.owned);
  const definitions = definitionsOf(engines);
  const related = definitions.filter((each) => !kinds.some((kind) => kind === each));
  return [
    '{{/* Generated from the list of engines by "npm run generate". */}}\n',
    template('watcher.engineRules', [...rulesFor([...definitions, ...owned], ['list', 'watch'])]),
    template('watcher.definitionRules', [
      {
        apiGroup: 'apiextensions.k8s.io',
        resources: ['customresourcedefinitions'],
        verbs: ['get'],
        resourceNames: definitions.map(({ plural, group }) => `${plural}.${group}`),
        why: 'To check at startup that the CRDs are installed and current.',
      },
    ]),
    template('worker.engineRules', [
      ...rulesFor(
        kinds.filter((kind) => kind !== presetResource),
        ['get', 'list', 'patch'],
      ),
      ...rulesFor([presetResource], ['get', 'list']),
      ...rulesFor(made, ['create'], '', 'To create restored clusters, scheduled Backups and drills.'),
      {
        apiGroup: 'quorate.io',
        resources: ['backups', 'restores'],
        verbs: ['delete'],
        why: 'To delete expired Backups and finished drills.',
      },
      ...rulesFor(related, ['list']),
      ...rulesFor(related, ['get'], '', 'To check the uid before a write.'),
      ...rulesFor(
        related.filter(({ kind }) => kind !== 'User'),
        ['patch'],
        '',
        'For deletionPolicy: Delete.',
      ),
      ...rulesFor(related, ['patch'], '/status', 'The reconcile of their cluster writes it.'),
      ...rulesFor(
        ...([kinds, ['update'], '/finalizers'] as [typeof kinds, string[], string]),
        'For the admission plugin OwnerReferencesPermissionEnforcement, as on OpenShift.',
      ),
      // Server-side apply of a new object also needs `create`.
      ...rulesFor(owned, ['create', 'delete', 'get', 'list', 'patch']),
      {
        apiGroup: '',
        resources: ['pods/resize'],
        verbs: ['patch'],
        why: 'To resize a pod in place, from Kubernetes 1.33 on.',
      },
      {
        apiGroup: '',
        resources: ['secrets'],
        verbs: ['create', 'get', 'patch'],
        why: 'For passwords and binding Secrets. Their names are not known in advance. Secrets are never listed or watched.',
      },
      ...rulesFor(
        [resourceTypes.networkPolicy],
        ['create', 'delete', 'get', 'list', 'patch'],
        '',
        'For spec.networkPolicy. An adoption lists them, to check that clients can reach the cluster.',
      ),
      ...rulesFor(
        [resourceTypes.statefulSet, resourceTypes.deployment],
        ['get', 'patch'],
        '',
        'To scale the source of spec.source.adopt to zero.',
      ),
      ...rulesFor(
        [resourceTypes.endpointSlice],
        ['create', 'delete', 'get', 'list', 'patch'],
        '',
        'To keep the DNS names of its headless Service.',
      ),
      ...rulesFor(
        [resourceTypes.endpoints],
        ['delete', 'get', 'patch'],
        '',
        'The same for kube-dns. OwnerReferencesPermissionEnforcement asks for delete.',
      ),
      ...rulesFor(
        [resourceTypes.endpoints, resourceTypes.endpointSlice],
        ['create'],
        '/restricted',
        'OpenShift asks for this if an endpoint is a cluster IP.',
      ),
      {
        apiGroup: '',
        resources: ['configmaps'],
        verbs: ['get'],
        why: 'To apply settings that a cluster keeps in a ConfigMap.',
      },
      ...rulesFor(
        [resourceTypes.volumeSnapshot],
        ['create', 'delete', 'get', 'list', 'patch'],
        '',
        'For backups of the type snapshot.',
      ),
      {
        apiGroup: 'cert-manager.io',
        resources: ['certificates'],
        verbs: ['create', 'delete', 'get', 'patch'],
        why: 'For clusters whose certificates cert-manager issues.',
      },
      {
        apiGroup: 'cert-manager.io',
        resources: ['certificaterequests'],
        verbs: ['get'],
        why: 'To report why an issuer has not issued a certificate.',
      },
    ]),
    // Kubernetes adds `view` to `edit`, and `edit` to `admin`.
    template('view.engineRules', rulesFor(definitions, reading)),
    template('edit.engineRules', [
      ...rulesFor(
        definitions.filter((kind) => kind !== presetResource),
        writing,
      ),
      ...rulesFor(
        kinds.filter(({ scale }) => scale),
        scaling,
        '/scale',
      ),
    ]),
    template('admin.engineRules', rulesFor([presetResource], writing)),
    '{{- define "quorate.clusterKinds" }}\n',
    ...clusters.map((kind) => `- ${JSON.stringify(kind)}\n`),
    '{{- end }}\n',
    template('console.engineRules', rulesFor([...shown, resourceTypes.pod], ['list', 'watch'])),
    template('observer.engineRules', [...rulesFor(kinds, ['get']), ...rulesFor(kinds, ['patch'], '/status')]),
  ].join('');
}
