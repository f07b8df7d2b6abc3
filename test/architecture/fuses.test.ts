/** Checks the Electron fuses (features fixed at packaging time) of the packaged application. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { rootDirectory } from "./files.ts";

const { electronFuses } = parse(readFileSync(join(rootDirectory, "electron-builder.yml"), "utf8")) as {
	readonly electronFuses: object;
};

/**
 * Cookie encryption stays off: its key is in the user's keychain, which may prompt for a password, and the app has no
 * cookies.
 */
test("the packaged application cannot be run as plain Node, debugged or made to load other code", () => {
	expect(electronFuses).toMatchObject({
		runAsNode: false,
		enableNodeOptionsEnvironmentVariable: false,
		enableNodeCliInspectArguments: false,
		enableEmbeddedAsarIntegrityValidation: true,
		onlyLoadAppFromAsar: true,
		enableCookieEncryption: false,
		grantFileProtocolExtraPrivileges: false,
	});
});
