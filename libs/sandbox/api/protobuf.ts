import protobuf from 'protobufjs';
import { timestamp } from '../memory.ts';
import { unsupportedMediaType } from './patch.ts';

export const protobufType = 'application/vnd.kubernetes.protobuf';

const text = (id: number) => ({ id, type: 'string' });
const texts = (id: number) => ({ id, type: 'string', rule: 'repeated' });
const textMap = (id: number) => ({ id, keyType: 'string', type: 'string' });
const bytesMap = (id: number) => ({ id, keyType: 'string', type: 'bytes' });
const integer = (id: number) => ({ id, type: 'int64' });
const flag = (id: number) => ({ id, type: 'bool' });
const one = (id: number, type: string) => ({ id, type });
const many = (id: number, type: string) => ({ id, type, rule: 'repeated' });

/**
 * Field numbers from Kubernetes' published protobuf definitions, for the kinds that `kubectl create` sends as protobuf.
 * Fields where false or 0 differs from unset are left out, so an object with one is rejected.
 */
const messages = {
  Envelope: { fields: { type: one(1, 'TypeMeta'), raw: { id: 2, type: 'bytes' } } },
  TypeMeta: { fields: { apiVersion: text(1), kind: text(2) } },
  Time: { fields: { seconds: integer(1), nanos: integer(2) } },
  OwnerReference: {
    fields: {
      kind: text(1),
      name: text(3),
      uid: text(4),
      apiVersion: text(5),
      controller: flag(6),
      blockOwnerDeletion: flag(7),
    },
  },
  FieldsV1: { fields: { raw: { id: 1, type: 'bytes' } } },
  ManagedFieldsEntry: {
    fields: {
      manager: text(1),
      operation: text(2),
      apiVersion: text(3),
      time: one(4, 'Time'),
      fieldsType: text(6),
      fieldsV1: one(7, 'FieldsV1'),
      subresource: text(8),
    },
  },
  ObjectMeta: {
    fields: {
      name: text(1),
      generateName: text(2),
      namespace: text(3),
      selfLink: text(4),
      uid: text(5),
      resourceVersion: text(6),
      generation: integer(7),
      creationTimestamp: one(8, 'Time'),
      deletionTimestamp: one(9, 'Time'),
      deletionGracePeriodSeconds: integer(10),
      labels: textMap(11),
      annotations: textMap(12),
      ownerReferences: many(13, 'OwnerReference'),
      finalizers: texts(14),
      clusterName: text(15),
      managedFields: many(17, 'ManagedFieldsEntry'),
    },
  },
  NamespaceSpec: { fields: { finalizers: texts(1) } },
  NamespaceStatus: { fields: { phase: text(1) } },
  Namespace: {
    fields: {
      metadata: one(1, 'ObjectMeta'),
      spec: one(2, 'NamespaceSpec'),
      status: one(3, 'NamespaceStatus'),
    },
  },
  ServiceAccount: { fields: { metadata: one(1, 'ObjectMeta') } },
  ConfigMap: {
    fields: {
      metadata: one(1, 'ObjectMeta'),
      data: textMap(2),
      binaryData: bytesMap(3),
      immutable: flag(4),
    },
  },
  Secret: {
    fields: {
      metadata: one(1, 'ObjectMeta'),
      data: bytesMap(2),
      type: text(3),
      stringData: textMap(4),
      immutable: flag(5),
    },
  },
  IntOrString: { fields: { type: integer(1), intVal: integer(2), strVal: text(3) } },
  ServicePort: {
    fields: {
      name: text(1),
      protocol: text(2),
      port: integer(3),
      targetPort: one(4, 'IntOrString'),
      nodePort: integer(5),
      appProtocol: text(6),
    },
  },
  ServiceSpec: {
    fields: {
      ports: many(1, 'ServicePort'),
      selector: textMap(2),
      clusterIP: text(3),
      type: text(4),
      externalIPs: texts(5),
      sessionAffinity: text(7),
      loadBalancerIP: text(8),
      externalName: text(10),
      externalTrafficPolicy: text(11),
      healthCheckNodePort: integer(12),
      publishNotReadyAddresses: flag(13),
      ipFamilyPolicy: text(17),
      clusterIPs: texts(18),
      ipFamilies: texts(19),
      internalTrafficPolicy: text(22),
    },
  },
  LoadBalancerStatus: { fields: {} },
  ServiceStatus: { fields: { loadBalancer: one(1, 'LoadBalancerStatus') } },
  Service: {
    fields: {
      metadata: one(1, 'ObjectMeta'),
      spec: one(2, 'ServiceSpec'),
      status: one(3, 'ServiceStatus'),
    },
  },
};

// Kubernetes uses proto2, in which an empty value that was sent is kept.
const types = protobuf.Root.fromJSON({
  nested: Object.fromEntries(
    Object.entries(messages).map(([name, message]) => [name, { ...message, edition: 'proto2' }]),
  ),
});

/**
 * Decodes a protobuf object to its JSON form. An unknown field or kind is rejected with UnsupportedMediaType, so the
 * client falls back to JSON or fails, and nothing is silently dropped.
 */
export function decodeProtobuf(body: Buffer): unknown {
  // The first four bytes are the format's magic number, `k8s\0`.
  const envelope = types.lookupType('Envelope').decode(body.subarray(4)).toJSON();
  const { apiVersion, kind } = envelope['type'] as { apiVersion?: string; kind?: string };
  if (!kind || !types.nested?.[kind]) throw unsupportedMediaType(protobufType);
  const raw = Buffer.from(String(envelope['raw'] ?? ''), 'base64');
  const type = types.lookupType(kind);
  const message = type.decode(raw);
  // Unknown fields are lost on re-encoding, which changes the length.
  if (type.encode(message).finish().length !== raw.length) throw unsupportedMediaType(protobufType);
  const object = type.toObject(message, { longs: Number, bytes: String });
  return { apiVersion, kind, ...(jsonOf(type, object) as object) };
}

/** A message as Go writes it in JSON. */
function jsonOf(type: protobuf.Type, message: { [field: string]: unknown }): unknown {
  switch (type.name) {
    case 'Time':
      return message['seconds'] ? timestamp(new Date(Number(message['seconds']) * 1000)) : null;
    case 'FieldsV1':
      return JSON.parse(Buffer.from(String(message['raw']), 'base64').toString());
    case 'IntOrString':
      return message['type'] ? message['strVal'] : message['intVal'];
  }
  const entries = Object.entries(message).flatMap(([name, value]) => {
    // Go also sends unset fields, except lists, maps and a few others.
    if (value === '' || value === 0 || value === false) return [];
    const field = type.fields[name]?.resolve();
    if (!(field?.resolvedType instanceof protobuf.Type)) return [[name, value]];
    const inner = field.resolvedType;
    const read = (each: unknown) => jsonOf(inner, each as { [field: string]: unknown });
    return [[name, Array.isArray(value) ? value.map(read) : read(value)]];
  });
  return Object.fromEntries(entries);
}
