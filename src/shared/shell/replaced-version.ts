/** The editor saves with `save FILE -r VERSION`. The version means nothing to users, so displays leave it out. Pure. */

export const withoutVersion = (line: string): string => line.replace(/^(save .+) -r (?:[0-9a-f]{8}|none)$/, "$1");
