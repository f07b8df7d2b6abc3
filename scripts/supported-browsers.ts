/** The oldest browsers that can run the window, and the script that tells the user of an older one. */

/** The first versions that have all of the features below, according to MDN's browser-compat-data. */
export const oldestVersions = { chrome: "119", edge: "119", firefox: "124", safari: "17.4" } as const;
/** The newest features that the bundles use without a fallback. */
const builtIns = ["Promise.withResolvers", "Map.groupBy", "String.prototype.toWellFormed", "AbortSignal.any"];
const cssFeatures = ["selector(:has(a))", "(grid-template-columns: subgrid)"];

export const buildTarget = Object.entries(oldestVersions).map(([browser, version]) => browser + version);
const { chrome, edge, firefox, safari } = oldestVersions;
export const oldestBrowsers = `Chrome ${chrome}, Edge ${edge}, Firefox ${firefox} or Safari ${safari}`;

/**
 * A classic script in ES5, which replaces `#root` by a message if a feature is missing. Nothing starts without `#root`.
 * @param hostBuiltIns further globals that the host needs
 */
export function browserCheck(hostBuiltIns: readonly string[] = []): string {
	return `(function () {
	var missing = ${JSON.stringify([...hostBuiltIns, ...builtIns])}.filter(function (path) {
		return !path.split(".").reduce(function (owner, name) { return owner && owner[name]; }, window);
	}).concat(${JSON.stringify(cssFeatures)}.filter(function (condition) {
		return !(window.CSS && CSS.supports && CSS.supports(condition));
	}));
	if (missing.length === 0) return;
	var message = document.createElement("p");
	message.className = "page-message";
	message.setAttribute("role", "alert");
	message.textContent = "This browser is too old for Quorate, or a feature is turned off. Use at least " +
		"${oldestBrowsers}. (Missing: " + missing.join(", ") + ")";
	document.body.replaceChild(message, document.getElementById("root"));
})();`;
}
