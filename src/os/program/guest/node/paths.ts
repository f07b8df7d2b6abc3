/**
 * The parts of `node:path` and `node:url` with which a module finds out whether it is the main one. The program's
 * folder is `/`.
 */

function normalize(path: string): string {
	const parts: string[] = [];
	const isAbsolute = path.startsWith("/");
	for (const part of path.split("/")) {
		if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
		else if (part !== "" && part !== "." && !(part === ".." && isAbsolute)) parts.push(part);
	}
	return isAbsolute ? `/${parts.join("/")}` : parts.join("/") || ".";
}

const join = (...paths: string[]): string => normalize(paths.filter((path) => path !== "").join("/"));
const resolve = (...paths: string[]): string =>
	paths.reduce((base, path) => (path.startsWith("/") ? normalize(path) : join(base, path)), "/");

function basename(path: string, suffix = ""): string {
	const name = path.split("/").findLast((part) => part !== "") ?? "";
	return name.endsWith(suffix) ? name.slice(0, name.length - suffix.length) : name;
}

export const pathModule = {
	sep: "/",
	normalize,
	join,
	resolve,
	basename,
	dirname: (path: string): string => join(path, ".."),
};

const fileScheme = "file://";

export const urlModule = {
	fileURLToPath: (url: unknown): string => String(url).slice(fileScheme.length),
	pathToFileURL(path: string): { readonly href: string; toString(): string } {
		const href = fileScheme + resolve(path);
		return { href, toString: () => href };
	},
};
