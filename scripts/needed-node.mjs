/**
 * Stops a Node that is too old. npm checks `devEngines` itself, but not for an installed package, nor before npm 10.9.
 * Keep the syntax readable by old versions.
 */

/** As in `engines` of package.json. */
const minNodeMajor = 26;
/** The CLI's exit code for internal errors. */
const exitInternal = 70;

const version = process.versions.node;
if (Number.parseInt(version, 10) < minNodeMajor) {
	process.stderr.write(
		`Quorate needs Node ${minNodeMajor} or newer from https://nodejs.org, but this is Node ${version}.\n`,
	);
	process.exit(exitInternal);
}
