/** Settings in a properties file of Java. Pure. */

export const propertyProblem = (value: unknown): string | undefined =>
  ['string', 'number', 'boolean'].includes(typeof value) && !/[\n\r]/.test(String(value))
    ? undefined
    : 'must be a single-line string, a number, true or false';

export const propertyLine = (name: string, value: unknown): string =>
  `${name}=${String(value).replaceAll('\\', '\\\\')}\n`;
