/** UI strings for the drives lesson drawing. */
export const lessonDrivesStrings = {
	label: "Racks with drives, in several regions",
	region: (name: string) => name.slice(0, 1).toUpperCase() + name.slice(1),
	rack: (name: string) => `Rack ${name.toUpperCase()}`,
	drives: (count: number) => `${count.toLocaleString("en")} drives`,
	destroyed: "destroyed",
	destroy: (rack: string) => `Destroy ${rack}`,
	burn: "Destroy",
	missing: "Blocks with missing copies",
	lost: "Lost blocks",
	of: (blocks: number) => `of ${blocks.toLocaleString("en")}`,
} as const;
