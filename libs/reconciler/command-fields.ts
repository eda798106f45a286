import type { KubeObject } from '../kube/object.ts';
import type { Engine } from './contract.ts';

/** An edit may be half typed and is not applied yet, so real pods run only the commands of the current spec. */
export function withCommandsOf(
  { commandFields = [] }: Engine,
  edited: KubeObject,
  present: KubeObject | undefined,
): KubeObject {
  if (commandFields.length === 0) return edited;
  const fieldsOf = (resource: KubeObject | undefined, areCommands: boolean) =>
    Object.entries(resource?.['spec'] ?? {}).filter(([name]) => commandFields.includes(name) === areCommands);
  return { ...edited, spec: Object.fromEntries([...fieldsOf(edited, false), ...fieldsOf(present, true)]) };
}
