/** The channels between Electron's main process and the preload script. Has no imports, for that script. Pure. */
export const channels = {
	frame: "quorate:frame",
	/** The page has taken a frame of this length. */
	ack: "quorate:taken",
	/** The path of a dropped file. Only the preload script learns it, so the page cannot open a path of its choice. */
	droppedFile: "quorate:dropped-file",
	/** Synchronous, so that the names arrive before the page objects to being closed. */
	unsavedWork: "quorate:unsaved-work",
} as const;
