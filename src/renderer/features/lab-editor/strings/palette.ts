/** Texts of the lab editor's palette, and of the controls of ready-wired parts. */
import type { PaletteSection } from "../../../../lab-editor/palette/palette-entries.ts";

const sections: { readonly [section in PaletteSection]: string } = {
	ready: "Ready-wired parts",
	nodes: "Nodes",
	web: "Web and load",
	replication: "Replication",
	failover: "Failover",
	storage: "Files and drives",
	delivery: "Content delivery",
	coordination: "Coordination",
	groups: "Groups of nodes",
	time: "Time and order",
	computing: "Computing",
	programs: "For your programs",
};

export const paletteStrings = {
	partPalette: {
		title: "Parts",
		search: "Search parts",
		sections,
		services: "Services",
		found: (count: number): string =>
			count === 0 ? "No part matches. Try another word." : count === 1 ? "1 part found" : `${count} parts found`,
		addTo: (node: string): string => `Add to ${node}`,
		addServiceTo: (service: string, node: string): string => `Add to ${node}: ${service}`,
		hint: "Click a part, or drag it to the plan.",
		fewerNodes: "Remove a node",
		moreNodes: "Add a node",
		sharedCluster: (others: string, nodeCount: number): string =>
			`With ${others}, this is one cluster of ${nodeCount} nodes.`,
		addWitness: "Add witness",
		removeWitness: "Remove witness",
		noWitness: "This pair has no witness.",
	},
} as const;
