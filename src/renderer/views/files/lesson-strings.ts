/** UI strings for the file replication lesson drawing. */
export const lessonFilesStrings = {
	names: { title: "Name servers", name: "the name service" },
	destroy: (region: string) => `Destroy ${region}`,
	open: (file: string) => `Open ${file}`,
} as const;
