/** Which versions of Node can run Quorate. Keep the syntax readable by old Node versions. */

/** As in `engines` of package.json. */
export const minNodeMajor = 26;

/**
 * @param {string} version such as `26.15.0`
 * @returns {string | null} a clause that says why the version is unsuitable; null if it is suitable
 */
export function findNodeProblem(version) {
	if (Number.parseInt(version, 10) >= minNodeMajor) return null;
	return `Node ${version} is older than the ${minNodeMajor} that Quorate needs`;
}
