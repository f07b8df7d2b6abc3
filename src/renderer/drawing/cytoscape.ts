/** Creates Cytoscape instances under the window's content security policy. */
import cytoscape, { type Core, type CytoscapeOptions } from "cytoscape";

/** The policy forbids style elements. Cytoscape does not add its own if an element with this ID exists. */
const stylesheetId = "__________cytoscape_stylesheet";

export function createCytoscape(options: CytoscapeOptions): Core {
	if (document.getElementById(stylesheetId) === null) {
		const marker = document.createElement("template");
		marker.id = stylesheetId;
		document.head.append(marker);
	}
	return cytoscape(options);
}
