/** Quorate's own ACL user. It has the passwords of `default`, and serves to restore that user when somebody has changed it. */
export const ownUser = 'quorate';
