/** Extracts Kafka error codes from the client library's errors. */

interface Refusal {
  apiId: string;
  serverErrorMessage?: string | null;
}

export const refusalsIn = (error: unknown): Refusal[] =>
  error instanceof AggregateError ? (error.errors as Partial<Refusal>[]).filter(isNamed) : [];

const isNamed = (error: Partial<Refusal>): error is Refusal => typeof error.apiId === 'string';

export const isRefusal = (error: unknown, name: string): boolean =>
  refusalsIn(error).some(({ apiId }) => apiId === name);
