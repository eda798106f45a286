import type { KubeObject } from '../../kube/object.ts';
import { sortedJson } from '../../reconciler/digest.ts';
import type { Share } from '../backup/job.ts';
import type { Origin } from '../backup/origin.ts';
import { jobVolumes, restoringContainers } from '../backup/pod.ts';
import { downloadingLabel, isIsolated, isolateVolume } from '../inert/egress.ts';
import { inertVariables } from '../inert/spec.ts';
import { metricsParts, withPrelude } from '../monitoring/pod.ts';
import { type Cluster, memberName } from '../names.ts';
import { formatMadeWith, madeForAnnotation, madeWithAnnotation, podMadeFor } from '../objects/made-with.ts';
import { groupMark, metadata } from '../objects/owned.ts';
import { volumeParts } from '../objects/pod-volumes.ts';
import { chownContainer, memberSecurity } from '../objects/security.ts';
import { versionPrelude, versionVariable } from '../objects/version-check.ts';
import type { MemberProcess, Rules, Template } from '../rules.ts';
import { tlsAnnotation } from '../state/tls.ts';
import { affinityOf } from './affinity.ts';
import { companionParts } from './companion.ts';
import { wrapperParts } from './wrapper.ts';

/** On a pod: the version that it was created with or last changed to. */
export const versionAnnotation = 'quorate.io/version';

export const versionAnnotations = (
  { versionAnnotation: alias }: Rules,
  version: string,
): Record<string, string> => ({
  [versionAnnotation]: version,
  ...(alias !== undefined && { [alias]: version }),
});

/** On a pod: the requested image. Admission may rewrite the actual one on every change, e.g. to a mirror. */
export const imageAnnotation = 'quorate.io/image';

/** On a pod: the container ID at the time of its version change. */
export const changedFromAnnotation = 'quorate.io/changed-from';

/** On a pod: Kubernetes refused an in-place resize. */
export const fixedSizeAnnotation = 'quorate.io/fixed-size';

/** On a pod: the database configuration. Each container start reads the current value. */
export const configAnnotation = 'quorate.io/config';

/**
 * On a pod: the container that had exited when the config was set. Or the container that rejected it, with the digest
 * and the reason.
 */
export const configOutcomeAnnotation = 'quorate.io/config-outcome';

/** On a pod: how the member bootstraps, see `MemberProcess`. Empty afterwards. */
export const firstStartAnnotation = 'quorate.io/first-start';

/** Without it cluster-autoscaler never removes the node of a pod that a custom resource owns. It still honours the PDB. */
const safeToEvictAnnotation = 'cluster-autoscaler.kubernetes.io/safe-to-evict';

/** Kubernetes rereads the annotation at each container start. */
const variableFrom = (name: string, annotation: string) => ({
  name,
  valueFrom: { fieldRef: { fieldPath: `metadata.annotations['${annotation}']` } },
});

/** On a pod: a command that Quorate cannot run remotely. A program in the pod reads it from a file. */
export const commandAnnotation = 'quorate.io/command';
export const commandFolder = '/quorate';
export const commandName = 'command';

/** On a zone-aware pod: its node's zone, empty until observed. It is also mounted as a file, see nodes/zone.ts. */
export const zoneAnnotation = 'quorate.io/zone';
export const zoneName = 'zone';

/** Mounts annotations as files. */
function annotationVolume({ takesCommands, learnsZone }: MemberProcess) {
  const reported = {
    ...(takesCommands && { [commandName]: commandAnnotation }),
    ...(learnsZone && { [zoneName]: zoneAnnotation }),
  };
  const items = Object.entries(reported).map(([path, annotation]) => ({
    path,
    fieldRef: { fieldPath: `metadata.annotations['${annotation}']` },
  }));
  return items.length > 0 ? [{ name: 'command', downwardAPI: { items } }] : [];
}

export interface PodOptions<Spec, Start> {
  cluster: Cluster;
  spec: Spec;
  template: Template;
  number: number;
  start: Start;
  /** Without a PVC, the data is lost with the pod. */
  claimName: string | undefined;
  /** The backup to restore into an empty data directory, and this member's share of it. */
  beginning?: { origin: Origin; share: Share } | undefined;
  /** The VolumeSnapshot that the PVC was made from. */
  snapshot?: string | undefined;
  /** The PVC may have files of root. */
  ranAsRoot?: boolean;
  /** The files on the PVC belong to the user that it runs as. */
  ownsFiles?: boolean;
  /** Quorate's image, for a companion. */
  ownImage?: string | undefined;
}

/**
 * A member's desired pod, with its own host name under the headless Service. Its first container is named after the engine.
 * Pure.
 */
export function memberPod<Spec, Start>(
  rules: Rules<Spec, unknown, Start>,
  {
    cluster,
    spec,
    template,
    number,
    start,
    claimName,
    beginning,
    snapshot,
    ranAsRoot = false,
    ownsFiles = false,
    ownImage = '',
  }: PodOptions<Spec, Start>,
): KubeObject {
  const { pod, version } = template;
  const name = memberName(cluster.name, number);
  const meta = metadata(rules, cluster, name, template.group);
  const image = template.imageOf(version);
  const restoreAskedAtMs = beginning?.origin.askedAtMs;
  const process = rules.process({ cluster, spec, template, number, name, start, restoreAskedAtMs });
  const {
    command,
    restore,
    prepare,
    fromSnapshot: [fromSnapshot, ...snapshotArgs] = [''],
    variables: ofEngine = [],
    dataFolder,
    beforeEnd,
    endsWithinSeconds,
    hostAliases,
    companion: companionProcess,
    wrapper: clientWrapper,
    ...rest
  } = process;
  const { secrets = {}, firstStart, takesCommands: _, learnsZone, hasHostNetwork, ...probes } = rest;
  const extra = volumeParts(rules, template, name);
  const own = [...ofEngine, ...inertVariables(template), ...extra.variables];
  const needsEgress = isIsolated(template) && beginning !== undefined && !beginning.origin.to.claim;
  const reported = annotationVolume(process);
  const data = { name: 'data', mountPath: dataFolder };
  const folders = Object.entries(secrets).map(([mountPath, secretName], index) => ({
    mount: { name: `secret-${index + 1}`, mountPath, readOnly: true },
    volume: { name: `secret-${index + 1}`, secret: { secretName } },
  }));
  const { config, tls } = template;
  const prelude = versionPrelude(rules, template, image);
  const variables = [
    ...(prelude ? [variableFrom(versionVariable, versionAnnotation)] : []),
    ...(config ? [variableFrom('SETTINGS', configAnnotation)] : []),
    ...(firstStart === undefined ? [] : [variableFrom('FIRST_START', firstStartAnnotation)]),
    ...own,
  ];
  const hasShell = command?.[0] === 'sh' || command?.[0] === 'bash';
  const security = memberSecurity(pod, { uid: rules.uid, hasShell }, ranAsRoot, ownsFiles);
  const secured = (container: object): object => ({
    ...(security.others && { securityContext: security.others }),
    ...container,
  });
  const metrics = metricsParts(rules, template);
  const companion = companionParts(rules, template, companionProcess, ownImage);
  const wrapper = wrapperParts(clientWrapper);
  const initContainers = [
    ...(security.newOwner === undefined
      ? []
      : [chownContainer(security.newOwner, image, [data, ...extra.mounts], pod.resources)]),
    // A proxy that runs as a native sidecar must be there for the download.
    ...(pod.initContainers ?? []).map(secured),
    ...metrics.initContainers.map(secured),
    ...(prepare
      ? [
          secured({
            name: 'prepare',
            ...prepare,
            volumeMounts: [data],
            ...(pod.resources && { resources: pod.resources }),
          }),
        ]
      : []),
    ...(snapshot && fromSnapshot
      ? [
          {
            name: 'from-snapshot',
            image,
            command: [
              'sh',
              '-c',
              fromSnapshot,
              'from-snapshot',
              beginning ? 'restore' : 'replica',
              snapshot,
              ...snapshotArgs,
            ],
            env: own,
            terminationMessagePolicy: 'FallbackToLogsOnError',
            ...(security.container && { securityContext: security.container }),
            volumeMounts: [data, ...extra.mounts, ...(pod.volumeMounts ?? [])],
            ...(pod.resources && { resources: pod.resources }),
          },
        ]
      : []),
    ...(beginning
      ? restoringContainers({
          engine: rules.name,
          ...beginning,
          image,
          restore,
          env: own,
          pod:
            extra.mounts.length > 0
              ? { ...pod, volumeMounts: [...extra.mounts, ...(pod.volumeMounts ?? [])] }
              : pod,
          sizing: template.backup?.pods,
          security,
          isolates: needsEgress,
          data,
        })
      : []),
  ];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...meta,
      labels: { ...pod.labels, ...meta.labels, ...(needsEgress && { [downloadingLabel]: 'true' }) },
      annotations: {
        ...(claimName !== undefined && template.members > 1 && { [safeToEvictAnnotation]: 'true' }),
        ...pod.annotations,
        ...security.annotations,
        ...wrapper.annotations,
        ...groupMark(template.group),
        ...versionAnnotations(rules, version),
        [imageAnnotation]: image,
        ...(config && { [configAnnotation]: config.text }),
        ...(firstStart !== undefined && { [firstStartAnnotation]: firstStart }),
        ...(learnsZone && { [zoneAnnotation]: '' }),
        ...(tls && { [tlsAnnotation]: sortedJson(tls) }),
        [madeForAnnotation]: podMadeFor(template),
        [madeWithAnnotation]: formatMadeWith(template, variables.length),
      },
    },
    spec: {
      hostname: name,
      subdomain: cluster.name,
      ...(hostAliases && { hostAliases }),
      restartPolicy: 'Always',
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      ...(Object.values(probes).some(isCommand) && { shareProcessNamespace: true }),
      // Without this DNS policy, it could not resolve the other members.
      // No NetworkPolicy applies in the host's network.
      ...(hasHostNetwork &&
        !isIsolated(template) && { hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' }),
      ...(endsWithinSeconds !== undefined && { terminationGracePeriodSeconds: endsWithinSeconds }),
      ...passedOn(template),
      ...(security.pod && { securityContext: security.pod }),
      ...affinityOf(rules, cluster, template),
      ...(initContainers.length > 0 && { initContainers }),
      containers: [
        {
          name: rules.name,
          image,
          ...(command && { command: withPrelude(withPrelude(command, metrics.prelude), prelude) }),
          env: [...variables, ...(pod.env ?? [])],
          ports: [
            ...Object.entries(template.ports).map(([port, containerPort]) => ({
              name: port,
              containerPort,
            })),
            ...metrics.ports,
          ],
          ...(pod.resources && { resources: pod.resources }),
          ...(security.container && { securityContext: security.container }),
          ...probes,
          ...(beforeEnd && { lifecycle: { preStop: { exec: { command: beforeEnd } } } }),
          terminationMessagePolicy: 'FallbackToLogsOnError',
          volumeMounts: [
            data,
            ...extra.mounts,
            ...folders.map(({ mount }) => mount),
            ...reported.map(({ name: volume }) => ({
              name: volume,
              mountPath: commandFolder,
              readOnly: true,
            })),
            ...metrics.mounts,
            ...wrapper.mounts,
            ...(pod.volumeMounts ?? []),
          ],
        },
        ...companion.containers,
        ...metrics.sidecars,
        ...(pod.sidecars ?? []).map(secured),
      ],
      volumes: [
        claimName === undefined
          ? { name: 'data', emptyDir: {} }
          : { name: 'data', persistentVolumeClaim: { claimName } },
        ...extra.volumes,
        ...(beginning ? jobVolumes(beginning.origin, cluster.name) : []),
        ...(needsEgress ? [isolateVolume] : []),
        ...folders.map(({ volume }) => volume),
        ...reported,
        ...companion.volumes,
        ...metrics.volumes,
        ...wrapper.volumes,
        ...(pod.volumes ?? []),
      ],
    },
  };
}

/**
 * A timed-out exec probe leaves orphans to PID 1, and databases do not reap them. With a shared process namespace, PID
 * 1 is the pause container, which does.
 */
const isCommand = (probe: object | undefined): boolean => probe !== undefined && 'exec' in probe;

/** Fields that have the same name in `spec.pod` and in a pod. */
function passedOn({ pod }: Template): object {
  const { nodeSelector, tolerations, serviceAccountName, automountServiceAccountToken } = pod;
  const { runtimeClassName, schedulerName, terminationGracePeriodSeconds } = pod;
  const { topologySpreadConstraints, priorityClassName, imagePullSecrets } = pod;
  const fields = {
    nodeSelector,
    tolerations,
    serviceAccountName,
    automountServiceAccountToken,
    runtimeClassName,
    schedulerName,
    terminationGracePeriodSeconds,
    topologySpreadConstraints,
    priorityClassName,
    imagePullSecrets,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
