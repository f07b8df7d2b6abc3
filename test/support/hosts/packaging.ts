/** Reads electron-builder.yml. test/desktop/package.gate.test.ts checks what the builder makes of it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { rootDirectory } from "../../architecture/files.ts";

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
		artifactName: z.string(),
		icon: z.string(),
		synopsis: z.string(),
		maintainer: z.string().regex(/<\S+@\S+>$/),
	}),
	deb: z.strictObject({ depends: stringList }),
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
		artifactName: z.string(),
		oneClick: z.boolean(),
		perMachine: z.boolean(),
		allowToChangeInstallationDirectory: z.boolean(),
	}),
});

export type BuilderConfig = z.infer<typeof configSchema>;

export function readBuilderConfig(): BuilderConfig {
	return configSchema.parse(parse(readFileSync(join(rootDirectory, "electron-builder.yml"), "utf8")));
}
