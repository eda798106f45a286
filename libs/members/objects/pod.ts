import type { KubeObject } from '../../kube/object.ts';
import { sortedJson } from '../../reconciler/digest.ts';
import type { Share } from '../backup/job.ts';
import type { Origin } from '../backup/origin.ts';
import { jobVolumes, restoringContainers } from '../backup/pod.ts';
import { type Cluster, memberName } from '../names.ts';
import { affinityOf } from '../nodes/spread.ts';
import type { MemberProcess, Rules, Template } from '../rules.ts';
import { tlsAnnotation } from '../tls/certificates.ts';
import { formatMadeWith, madeForAnnotation, madeWithAnnotation, podMadeFor } from './made-with.ts';
import { groupMark, metadata } from './owned.ts';

/** On a pod: the version it was made for, or was last changed to. */
export const versionAnnotation = 'quorate.io/version';

export const versionAnnotations = (
  { versionAnnotation: alias }: Rules,
  version: string,
): Record<string, string> => ({
  [versionAnnotation]: version,
  ...(alias !== undefined && { [alias]: version }),
});

/**
 * On a pod: the image it was made with, or was last changed to, as it was asked for. Admission may put another in its
 * place, e.g. that of a mirror, and does so again with every change.
 */
export const imageAnnotation = 'quorate.io/image';

/** On a pod whose version was changed: the id of the container that ran then. */
export const changedFromAnnotation = 'quorate.io/changed-from';

/** On a pod: Kubernetes has refused to give it other resources while it runs. */
export const fixedSizeAnnotation = 'quorate.io/fixed-size';

/**
 * On a pod: the settings of its database. Kubernetes gives them to each start of its container, also where they were changed
 * since the one before.
 */
export const configAnnotation = 'quorate.io/config';

/** On a pod: the container that had ended when it got its settings. Or the one that refused them, their digest, and why. */
export const configOutcomeAnnotation = 'quorate.io/config-outcome';

/** On a pod: how its member begins, see `MemberProcess`. Empty once it has. */
export const firstStartAnnotation = 'quorate.io/first-start';

/** Without it cluster-autoscaler never removes the node of a pod that a custom resource owns. It still honours the PDB. */
const safeToEvictAnnotation = 'cluster-autoscaler.kubernetes.io/safe-to-evict';

/** Kubernetes reads the annotation anew for each start of the container. */
const variableFrom = (name: string, annotation: string) => ({
  name,
  valueFrom: { fieldRef: { fieldPath: `metadata.annotations['${annotation}']` } },
});

/** On a pod: what a program in it is to do that Quorate cannot do from outside. It finds that in a file. */
export const commandAnnotation = 'quorate.io/command';
export const commandFolder = '/quorate';
export const commandName = 'command';

/** On a pod whose member is to know its zone: that of its node, and empty until that is seen. It is in a file, too, see zone.ts. */
export const zoneAnnotation = 'quorate.io/zone';
export const zoneName = 'zone';

/** The annotations that a pod finds as files, by their names. */
function toldVolume({ takesCommands, learnsZone }: MemberProcess) {
  const told = {
    ...(takesCommands && { [commandName]: commandAnnotation }),
    ...(learnsZone && { [zoneName]: zoneAnnotation }),
  };
  const items = Object.entries(told).map(([path, annotation]) => ({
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
  /** The claim that keeps its data; without one it is lost with the pod. */
  claimName: string | undefined;
  /** The backup that it begins with, where its data folder has nothing else, and its share of it. */
  beginning?: { origin: Origin; share: Share } | undefined;
}

/**
 * The pod of a member, as it should be when it is made: of its own host name below the headless service, with one container
 * that is called as the engine. Pure: the same input gives the same object.
 */
export function memberPod<Spec, Start>(
  rules: Rules<Spec, unknown, Start>,
  { cluster, spec, template, number, start, claimName, beginning }: PodOptions<Spec, Start>,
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
    variables: own = [],
    dataFolder,
    beforeEnd,
    endsWithinSeconds,
    ...rest
  } = process;
  const { secrets = {}, firstStart, takesCommands: _, learnsZone, hasHostNetwork, ...probes } = rest;
  const told = toldVolume(process);
  const data = { name: 'data', mountPath: dataFolder };
  const folders = Object.entries(secrets).map(([mountPath, secretName], index) => ({
    mount: { name: `secret-${index + 1}`, mountPath, readOnly: true },
    volume: { name: `secret-${index + 1}`, secret: { secretName } },
  }));
  const { config, tls } = template;
  const variables = [
    ...(config ? [variableFrom('SETTINGS', configAnnotation)] : []),
    ...(firstStart === undefined ? [] : [variableFrom('FIRST_START', firstStartAnnotation)]),
    ...own,
  ];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...meta,
      labels: { ...pod.labels, ...meta.labels },
      annotations: {
        ...(claimName !== undefined && template.members > 1 && { [safeToEvictAnnotation]: 'true' }),
        ...pod.annotations,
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
      restartPolicy: 'Always',
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      ...(Object.values(probes).some(isCommand) && { shareProcessNamespace: true }),
      // Without that policy it would not find the others by their names.
      ...(hasHostNetwork && { hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' }),
      ...(endsWithinSeconds !== undefined && { terminationGracePeriodSeconds: endsWithinSeconds }),
      ...passedOn(template),
      ...affinityOf(rules, cluster, template),
      ...(beginning && {
        initContainers: restoringContainers({
          engine: rules.name,
          ...beginning,
          image,
          restore,
          env: own,
          resources: pod.resources,
          data,
        }),
      }),
      containers: [
        {
          name: rules.name,
          image,
          ...(command && { command }),
          env: [...variables, ...(pod.env ?? [])],
          ports: Object.entries(template.ports).map(([port, containerPort]) => ({
            name: port,
            containerPort,
          })),
          ...(pod.resources && { resources: pod.resources }),
          ...probes,
          ...(beforeEnd && { lifecycle: { preStop: { exec: { command: beforeEnd } } } }),
          terminationMessagePolicy: 'FallbackToLogsOnError',
          volumeMounts: [
            data,
            ...folders.map(({ mount }) => mount),
            ...told.map(({ name: volume }) => ({ name: volume, mountPath: commandFolder, readOnly: true })),
          ],
        },
      ],
      volumes: [
        claimName === undefined
          ? { name: 'data', emptyDir: {} }
          : { name: 'data', persistentVolumeClaim: { claimName } },
        ...(beginning ? jobVolumes(beginning.origin, cluster.name) : []),
        ...folders.map(({ volume }) => volume),
        ...told,
      ],
    },
  };
}

/**
 * A probe that runs a command. Where it is cut off, what that has started is left to the first process, and no database
 * sees to the ends of others; that of a pod whose containers share their processes does, and is Kubernetes' own.
 */
const isCommand = (probe: object | undefined): boolean => probe !== undefined && 'exec' in probe;

/** What is called in a pod as it is in `spec.pod`. */
function passedOn({ pod }: Template): object {
  const { nodeSelector, tolerations, securityContext } = pod;
  const { topologySpreadConstraints, priorityClassName, imagePullSecrets } = pod;
  const fields = {
    nodeSelector,
    tolerations,
    securityContext,
    topologySpreadConstraints,
    priorityClassName,
    imagePullSecrets,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
