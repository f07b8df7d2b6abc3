/** Types for the fCoSE layout extension of Cytoscape, which ships none. */
declare module "cytoscape-fcose" {
	import type { Ext } from "cytoscape";

	const extension: Ext;
	// biome-ignore lint/style/noDefaultExport: that is how the package exports it
	export default extension;
}
