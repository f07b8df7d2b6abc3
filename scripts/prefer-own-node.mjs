/**
 * Post-install step. The packaged Node shadows the system's Node in npm scripts; this removes it from node_modules/.bin
 * if the system's Node is suitable.
 */
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { rootDirectory } from "./build-state.mjs";
import { hasBrokenRemove, hasZstandard, isNodeAtLeast, minNodeVersionForTools } from "./node-packages.mjs";

const nodeModules = join(rootDirectory, "node_modules");

/** The Node binary running npm. May be the packaged one, if it is on the PATH. */
const npmNode = process.env.npm_node_execpath;

/** @param {string} program */
function queryNodeVersion(program) {
	return spawnSync(program, ["--version"], { encoding: "utf8" }).stdout?.trim().replace(/^v/, "") ?? "";
}

/** @param {string} version */
const isSuitable = (version) =>
	isNodeAtLeast(minNodeVersionForTools, version) &&
	hasZstandard(version) &&
	!hasBrokenRemove(version, process.platform);

if (npmNode && !npmNode.startsWith(nodeModules) && isSuitable(queryNodeVersion(npmNode))) {
	for (const name of ["node", "node.cmd", "node.ps1"]) rmSync(join(nodeModules, ".bin", name), { force: true });
}
