import type { KubeObject, ResourceType } from './object.ts';

const plurals: Record<string, string> = {
  ValidatingAdmissionPolicy: 'validatingadmissionpolicies',
  ValidatingAdmissionPolicyBinding: 'validatingadmissionpolicybindings',
};

/** Of a ValidatingAdmissionPolicy, or of its binding. */
export const policyTypeOf = ({ kind }: KubeObject): ResourceType => ({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind,
  plural: plurals[kind] ?? '',
  namespaced: false,
});
