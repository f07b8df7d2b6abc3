/** UI strings for the file replication lesson drawing. */
export const lessonFilesStrings = {
	destroy: (region: string) => `Destroy ${region}`,
	open: (file: string) => `Open ${file}`,
} as const;
