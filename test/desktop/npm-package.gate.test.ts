/** Electron can start the npm package. test/hosts/install covers its installation and its command line. */
import { existsSync, globSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { required } from "../../src/shared/errors.ts";
import { rootDirectory } from "../architecture/files.ts";
import { runAsUser } from "../hosts/install/user-environment.ts";
import { Computer } from "../support/desktop/computer.ts";
import { unpack } from "../support/desktop/linux-package.ts";

test("the npm package opens the desktop window and runs a lab", async () => {
	const computer = await Computer.forTest();
	runAsUser(rootDirectory, "npm", ["pack", "--ignore-scripts", "--pack-destination", computer.home]);
	const archive = computer.file(required(globSync("*.tgz", { cwd: computer.home })[0], "the tarball"));
	const root = computer.file("node_modules/quorate");
	await unpack({ archive, target: root });
	const database = "node_modules/better-sqlite3";
	symlinkSync(join(rootDirectory, database), computer.file(database));
	expect(existsSync(join(root, "resources/icons/icon.png"))).toBe(true);

	const app = await computer.start({ root });
	await app.driver.start("ping", "Start paused");
	await app.driver.runUntil("1s");
	expect(app.driver.pageErrors).toEqual([]);
	expect(await app.quit()).toBe(0);
});
