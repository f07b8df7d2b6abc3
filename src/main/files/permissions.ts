/**
 * Permissions of new files and folders, subject to the umask. A library, keys and marks are private, so that is the
 * writers' default. Only what a user makes in order to pass it on is not.
 */

export const privateFileMode = 0o600;

export const fileMode = (isPrivate: boolean): number => (isPrivate ? privateFileMode : 0o666);

export const folderMode = (isPrivate: boolean): number => (isPrivate ? 0o700 : 0o777);
