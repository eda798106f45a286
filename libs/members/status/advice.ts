/** Gives each `kubectl` command in a text its namespace, so that it can be pasted. Commands on nodes have none. Pure. */
export const inNamespace = (text: string, namespace: string): string =>
  text.replace(
    /\bkubectl (?!uncordon|delete node|(?:[^;]* )?(?:-n|--namespace) )/g,
    `kubectl -n ${namespace} `,
  );
