/** Reads electron-builder.yml and computes which repository files it would package. */
import { readdirSync, readFileSync } from "node:fs";
import { join, matchesGlob, sep } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { rootDirectory } from "../architecture/files.ts";

const stringList = z.array(z.string()).min(1);
/**
 * Per-platform files must be a file set: electron-builder would take plain strings as the only patterns and ignore the
 * shared ones.
 */
const platformFiles = z.array(z.strictObject({ filter: z.string() })).length(1);

/** Files that keep their path, and that the builder's default exclusions do not touch. */
const fileSet = z
	.strictObject({ from: z.string(), to: z.string(), filter: z.string() })
	.refine(({ from, to }) => from === to);

/**
 * The builder appends these to the plain patterns, so no pattern can bring such a file back.
 * @source electron-builder 26.18, `getMainFileMatchers` in app-builder-lib
 */
const defaultExclusions = [
	"!**/*.{iml,hprof,orig,pyc,pyo,rbc,swp,csproj,sln,suo,xproj,cc,d.ts,mk,a,o,obj,forge-meta,pdb}",
	"!**/._*",
	"!**/electron-builder.{yaml,yml,json,json5,toml,ts,env}",
	...[
		".git,.hg,.svn,CVS,RCS,SCCS,__pycache__,.DS_Store,thumbs.db,.gitignore,.gitkeep,.gitattributes,.npmignore",
		".idea,.vs,.flowconfig,.jshintrc,.eslintrc,.circleci,appveyor.yml,.travis.yml,circle.yml,.nyc_output,.husky,.github",
		".yarn-integrity,.yarn-metadata.json,yarn-error.log,yarn.lock,package-lock.json,npm-debug.log,pnpm-lock.yaml",
		"bun.lock,bun.lockb",
	].map((names) => `!**/{${names}}{,/**}`),
];

const associations = z.array(
	z.strictObject({
		ext: z.string(),
		name: z.string().optional(),
		description: z.string().optional(),
		mimeType: z.string().optional(),
		role: z.literal("Editor").optional(),
	}),
);

/** The electron-builder options in use. The schema is strict, so a misspelt key fails. */
const configSchema = z.strictObject({
	appId: z.string().regex(/^[\w-]+(\.[\w-]+)+$/),
	productName: z.string(),
	copyright: z.string(),
	extraMetadata: z.strictObject({ homepage: z.url(), desktopName: z.string() }),
	toolsets: z.strictObject({ appimage: z.string() }),
	directories: z.strictObject({ output: z.string(), buildResources: z.string() }),
	files: z.array(z.union([z.string(), fileSet])),
	asar: z.strictObject({ smartUnpack: z.literal(false) }),
	asarUnpack: stringList,
	npmRebuild: z.boolean(),
	icon: z.string(),
	electronFuses: z.strictObject({
		runAsNode: z.literal(false),
		enableCookieEncryption: z.literal(false),
		enableNodeOptionsEnvironmentVariable: z.literal(false),
		enableNodeCliInspectArguments: z.literal(false),
		enableEmbeddedAsarIntegrityValidation: z.literal(true),
		onlyLoadAppFromAsar: z.literal(true),
		loadBrowserProcessSpecificV8Snapshot: z.literal(false),
		grantFileProtocolExtraPrivileges: z.literal(false),
		resetAdHocDarwinSignature: z.literal(true),
	}),
	linux: z.strictObject({
		executableName: z.string(),
		files: platformFiles,
		category: z.string(),
		target: stringList,
		fileAssociations: associations,
		synopsis: z.string(),
		maintainer: z.string().regex(/<\S+@\S+>$/),
	}),
	appImage: z.strictObject({ executableArgs: z.array(z.string()) }),
	mac: z.strictObject({
		files: platformFiles,
		category: z.string(),
		target: stringList,
		identity: z.string(),
		hardenedRuntime: z.boolean(),
		minimumSystemVersion: z.string(),
		fileAssociations: associations,
	}),
	win: z.strictObject({ files: platformFiles, target: stringList, fileAssociations: associations }),
	nsis: z.strictObject({
		oneClick: z.boolean(),
		perMachine: z.boolean(),
		allowToChangeInstallationDirectory: z.boolean(),
	}),
});

export type BuilderConfig = z.infer<typeof configSchema>;
export type Platform = "linux" | "mac" | "win";

export function readBuilderConfig(): BuilderConfig {
	return configSchema.parse(parse(readFileSync(join(rootDirectory, "electron-builder.yml"), "utf8")));
}

/** Paths (forward slashes) that a pattern could match. In node_modules, only a few packages are scanned. */
function candidateFiles(): readonly string[] {
	const filesIn = (folder: string): readonly string[] =>
		readdirSync(join(rootDirectory, folder), { recursive: true, withFileTypes: true })
			.filter((entry) => entry.isFile())
			.map((entry) =>
				join(entry.parentPath, entry.name).slice(rootDirectory.length).split(sep).join("/").replace(/^\//, ""),
			);
	const top = readdirSync(rootDirectory, { withFileTypes: true });
	const folders = top.filter(
		(entry) => entry.isDirectory() && !entry.name.startsWith(".") && !["node_modules", "dist"].includes(entry.name),
	);
	return [
		...top.filter((entry) => entry.isFile()).map(({ name }) => name),
		...folders.flatMap(({ name }) => filesIn(name)),
		...["better-sqlite3", "electron", "zod"].flatMap((name) => filesIn(`node_modules/${name}`)),
	];
}

const matchesByPattern = new Map<string, Map<string, boolean>>();

/** `matchesGlob` compiles its pattern in every call, and all platforms share most patterns. */
function matches(path: string, pattern: string): boolean {
	const results = matchesByPattern.get(pattern) ?? new Map<string, boolean>();
	matchesByPattern.set(pattern, results);
	const isMatch = results.get(path) ?? matchesGlob(path, pattern);
	results.set(path, isMatch);
	return isMatch;
}

/** Returns the packaged paths, sorted. As in electron-builder, the last matching pattern wins. */
export function packagedFiles(config: BuilderConfig, platform: Platform, arch: string): readonly string[] {
	const patterns = [
		...config.files.filter((entry) => typeof entry === "string"),
		...config[platform].files.map(({ filter }) => filter.replaceAll(/\$\{arch\}/g, arch)),
		...defaultExclusions,
		...config.files.flatMap((entry) => (typeof entry === "string" ? [] : `${entry.from}/${entry.filter}`)),
	];
	return candidateFiles()
		.filter((path) =>
			patterns.reduce(
				(isIncluded, pattern) =>
					pattern.startsWith("!")
						? isIncluded && !matches(path, pattern.slice(1))
						: isIncluded || matches(path, pattern),
				false,
			),
		)
		.sort();
}
