/**
 * Lists the files of the portable (no installation) distribution for each platform. Archiving is in make.ts, and
 * downloads are in node-binary.ts.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pageFile, rootDirectory } from "../build-state.mjs";
import { noticesFileName } from "../third-party-notices.ts";

export interface PortableFile {
	/** Relative to the distribution's root, with forward slashes. */
	readonly path: string;
	readonly bytes: Uint8Array;
	readonly isExecutable: boolean;
}

export interface PortableSystem {
	readonly name: string;
	/** Oldest operating system that Node and SQLite support. */
	readonly requirements: string;
	/** Starts the launcher in a terminal. */
	readonly command: string;
	/** Launcher scripts: file name in the distribution to template name in this folder. */
	readonly launchers: { readonly [name: string]: string };
}

const linux: Omit<PortableSystem, "name"> = {
	requirements: "glibc 2.34 or newer (Ubuntu 22.04, Debian 12, Fedora 35), and libatomic",
	command: "sh Quorate.sh",
	launchers: { "Quorate.sh": "Quorate.sh", "Quorate.desktop": "Quorate.desktop" },
};
const darwin: Omit<PortableSystem, "name"> = {
	requirements: "macOS 13.5 or newer",
	command: "sh Quorate.command",
	launchers: { "Quorate.command": "Quorate.sh" },
};
const win32: Omit<PortableSystem, "name"> = {
	requirements: "Windows 10 or newer",
	command: ".\\Quorate.cmd",
	launchers: { "Quorate.cmd": "Quorate.cmd" },
};

export const portableSystems: { readonly [system: string]: PortableSystem } = {
	"linux-x64": { name: "Linux on Intel and AMD processors", ...linux },
	"linux-arm64": { name: "Linux on ARM processors", ...linux },
	"darwin-x64": { name: "Macs with an Intel processor", ...darwin },
	"darwin-arm64": { name: "Macs with an Apple processor", ...darwin },
	"win32-x64": { name: "Windows on Intel and AMD processors", ...win32 },
	"win32-arm64": { name: "Windows on ARM processors", ...win32 },
};

/** Paths in the checkout that are needed at run time. */
const runtimePaths = [
	"out/main",
	"out/renderer",
	"resources/examples",
	"resources/labs",
	"resources/lessons",
	"resources/programs",
	"resources/slurm",
	"resources/lab.schema.json",
	"package.json",
	"LICENSE",
];

function filesUnder(root: string, path: string): readonly string[] {
	try {
		return readdirSync(join(root, path)).flatMap((name) => filesUnder(root, `${path}/${name}`));
	} catch {
		return [path]; // not a directory
	}
}

export interface ContentsOptions {
	/** Such as `linux-x64`. */
	readonly system: string;
	readonly version: string;
	/** The Node binary for `system`. */
	readonly node: Uint8Array;
	/** The licence text of that Node version. */
	readonly nodeLicense: Uint8Array;
}

function renderTemplate(template: string, { system, version }: ContentsOptions): string {
	const { name, requirements, command } = portableSystems[system] as PortableSystem;
	const start = readFileSync(join(import.meta.dirname, `start-${system.split("-")[0]}.txt`), "utf8").trimEnd();
	return readFileSync(join(import.meta.dirname, template), "utf8")
		.replaceAll("@START@", start)
		.replaceAll("@COMMAND@", command)
		.replaceAll("@VERSION@", version)
		.replaceAll("@SYSTEM_NAME@", name)
		.replaceAll("@SYSTEM@", system)
		.replaceAll("@NEEDS@", requirements);
}

export function portableContents(options: ContentsOptions): readonly PortableFile[] {
	const { system, node, nodeLicense } = options;
	const isWindows = system.startsWith("win32");
	const database = ["package.json", "LICENSE", `prebuilds/${system}.node`].map(
		(name) => `node_modules/better-sqlite3/${name}`,
	);
	// make.ts builds the page after it has imported this module. A single test does not build it.
	const page = existsSync(pageFile) ? ["out/quorate.html"] : [];
	const copied = [...runtimePaths, ...page, ...database, "node_modules/better-sqlite3/lib"].flatMap((path) =>
		filesUnder(rootDirectory, path),
	);
	// Notepad and cmd.exe expect CRLF.
	const text = (template: string): Buffer =>
		Buffer.from(
			isWindows ? renderTemplate(template, options).replaceAll("\n", "\r\n") : renderTemplate(template, options),
		);
	return [
		{ path: "README.txt", bytes: text("README.txt"), isExecutable: false },
		...Object.entries((portableSystems[system] as PortableSystem).launchers).map(([path, template]) => ({
			path,
			bytes: text(template),
			isExecutable: true,
		})),
		{ path: isWindows ? "program/node.exe" : "program/node", bytes: node, isExecutable: true },
		{ path: "program/NODE-LICENSE.txt", bytes: nodeLicense, isExecutable: false },
		{
			path: `program/out/${noticesFileName}`,
			bytes: readFileSync(join(rootDirectory, "out", noticesFileName)),
			isExecutable: false,
		},
		...copied.map((path) => ({
			path: `program/${path}`,
			bytes: readFileSync(join(rootDirectory, path)),
			isExecutable: path.endsWith(".py"),
		})),
	];
}
