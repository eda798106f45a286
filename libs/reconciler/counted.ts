/** "1 member", or "3 members". `many` is for a phrase whose plural differs in more than a final s. */
export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${count} ${count === 1 ? one : many}`;
