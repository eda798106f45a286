/** Quorate's own ACL user. It shares the passwords of `default`, and restores that user after a manual change. */
export const ownUser = 'quorate';
