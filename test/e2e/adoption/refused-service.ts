import type { KubeObject } from '../../../libs/kube/object.ts';
import { until } from '../../support/wait.ts';
import type { Seen } from '../cluster.ts';

const name = 'refused';

/** A copy of a Service, whose selector an admission policy lets nobody change. So a pause lasts until `maxPause`, however fast the machine is. */
export async function refusedService({ stage }: Seen, original: string, consent: string) {
  const { selector, ports } = ((await stage.get('service', original))?.['spec'] ?? {}) as Record<
    string,
    unknown
  >;
  const metadata = { name, labels: { 'quorate.io/adopt-into': consent } };
  await stage.apply({ apiVersion: 'v1', kind: 'Service', metadata, spec: { selector, ports } } as KubeObject);
  const admission = (kind: string, spec: object) =>
    ({
      ...{ apiVersion: 'admissionregistration.k8s.io/v1', kind },
      ...{ metadata: { name: stage.namespace }, spec },
    }) as KubeObject;
  const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['UPDATE'], resources: ['services'] };
  const policy = [
    admission('ValidatingAdmissionPolicy', {
      matchConstraints: {
        resourceRules: [{ ...rule, resourceNames: [name] }],
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': stage.namespace } },
      },
      validations: [{ expression: 'object.spec.selector == oldObject.spec.selector' }],
    }),
    admission('ValidatingAdmissionPolicyBinding', {
      policyName: stage.namespace,
      validationActions: ['Deny'],
    }),
  ];
  const isRefused = () =>
    stage.kubectl('patch', 'service', name, '--dry-run=server', '-p', '{"spec":{"selector":{"a":"b"}}}').then(
      () => false,
      () => true,
    );
  for (const object of policy) await stage.apply(object);
  await until('the policy is in force', isRefused);
  return {
    name,
    async [Symbol.asyncDispose](): Promise<void> {
      for (const object of policy) await stage.feed('delete', object);
      await until('the policy is gone', async () => !(await isRefused()));
    },
  };
}
