/** Random ids. `crypto.randomUUID` is unavailable in insecure contexts (plain HTTP from another computer). */
export const randomHex = (bytes: number): string =>
	[...crypto.getRandomValues(new Uint8Array(bytes))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
