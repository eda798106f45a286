/** Quorate's own login. */
export interface OwnLogin {
  /** The members' password. */
  password?: string | undefined;
  /** The one that a member may have instead, during a rotation or on data from before it. */
  otherPassword?: string | undefined;
}

/** Logs in with the members' password, and with the other one if the member refuses that. */
export async function withEitherPassword<Result>(
  { password, otherPassword }: OwnLogin,
  isRefusal: (error: unknown) => boolean,
  logIn: (password: string | undefined) => Promise<Result>,
): Promise<Result> {
  try {
    return await logIn(password);
  } catch (error) {
    if (otherPassword === undefined || !isRefusal(error)) throw error;
    return logIn(otherPassword);
  }
}
