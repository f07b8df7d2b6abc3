/** Checks paths, which can contain anything. Every error is a sentence. Pure. */

const pathLengthMax = 255;

function isControl(character: string): boolean {
	const code = character.charCodeAt(0);
	return code < 0x20 || code === 0x7f;
}

/** @returns what is wrong with a path, or null */
export function pathError(path: unknown): string | null {
	if (typeof path !== "string" || path === "") return "the name of the file is empty";
	if (path.length > pathLengthMax) return `the name has ${path.length} characters; the maximum is ${pathLengthMax}`;
	if ([...path].some(isControl)) return "the name contains a control character";
	const steps = path.split("/");
	if (steps.includes("")) return "a name must not start or end with a slash, or contain two in a row";
	return steps.includes(".") || steps.includes("..") ? "a name must not contain . or .. as a folder" : null;
}

/** The folder whose quota applies: the text before the first slash; empty for files without a folder. */
export function folderOf(path: string): string {
	const slash = path.indexOf("/");
	return slash < 0 ? "" : path.slice(0, slash);
}
